/** What a member program is started with. */
export interface MemberOptions {
  readonly bootstrap: string;
  readonly group: string;
  readonly topic: string;
  readonly sessionTimeoutMs: number;
  readonly heartbeatIntervalMs: number;
  readonly commitIntervalMs: number;
  /** Makes members of the SDK take time over their records, as real work does. */
  readonly recordsPerSecondMax?: number;
}

/** The shortest session that brokers allow by default. Kafka's 45 s would be all waiting. */
export const memberTimes = {
  sessionTimeoutMs: 6_000,
  heartbeatIntervalMs: 1_000,
  commitIntervalMs: 200,
} as const;

/**
 * With KIP-848 the brokers choose. librdkafka waits one interval for the answer to a heartbeat, and
 * may fall silent for good when that runs out before its first assignment: a second is too tight.
 */
export const consumerProtocolTimes = {
  sessionTimeoutMs: 10_000,
  heartbeatIntervalMs: 3_000,
} as const;
