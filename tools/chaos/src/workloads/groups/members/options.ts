import type { Credentials } from "../../../cluster/credentials.ts";

/** The options that a member program receives. */
export interface MemberOptions {
  readonly bootstrap: string;
  readonly credentials?: Credentials | undefined;
  readonly group: string;
  readonly topic: string;
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
  readonly commitIntervalMs: number;
  /** Limits the processing rate of SDK members, to imitate real work. */
  readonly recordsPerSecondMax?: number;
  /** The checkout whose SDK an SDK member uses. Defaults to this one. */
  readonly sdkDirectory?: string | undefined;
}

/** The shortest session that brokers allow by default. Kafka's 45 s would make runs too slow. */
export const memberTimes = {
  sessionTimeoutMs: 6_000,
  heartbeatIntervalMs: 1_000,
  commitIntervalMs: 200,
} as const;

/**
 * With KIP-848, the brokers set these times. librdkafka waits one interval for a heartbeat
 * response, and may stop heartbeating permanently if that times out before its first assignment. An
 * interval of one second is therefore too short.
 */
export const consumerProtocolTimes = {
  sessionTimeoutMs: 10_000,
  heartbeatIntervalMs: 3_000,
} as const;
