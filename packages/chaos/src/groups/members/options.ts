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
  heartbeatIntervalMs: 1_000, // with KIP-848 librdkafka waits no longer than this for the answer
  commitIntervalMs: 200,
} as const;
