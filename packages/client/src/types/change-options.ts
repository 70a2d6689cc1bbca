/** Options for admin calls that change something. */
export interface ChangeOptions {
  /** Validates the request without applying it (a dry run). Default: false. */
  readonly validateOnly?: boolean;
}

/** Options for `createTopics`. */
export interface CreateTopicsOptions extends ChangeOptions {
  /**
   * Skips the topics that already exist, and leaves them out of the result. They keep their
   * partitions and configs. A topic still fails with `TOPIC_ALREADY_EXISTS` if `config` has a
   * `cleanup.policy`, and the caller can see that the topic has another. Default: false.
   */
  readonly ifNotExists?: boolean;
}
