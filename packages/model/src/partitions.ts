/** One partition of a topic. */
export interface TopicPartition {
  readonly topic: string;
  readonly partition: number;
}

/** The brokers that hold one partition. */
export interface ReplicaAssignment {
  readonly partition: number;
  /** Broker ids. The first one is the preferred leader. */
  readonly replicas: readonly number[];
}
