/** Options for admin calls that change something. */
export interface ChangeOptions {
  /** Validates the request without applying it (a dry run). Default: false. */
  readonly validateOnly?: boolean;
}

/** Options for `createTopics`. */
export interface CreateTopicsOptions extends ChangeOptions {
  /**
   * Skips the topics that already exist, and leaves them out of the result. They keep their
   * partitions and configs. A topic still fails with `TOPIC_ALREADY_EXISTS` if it has another
   * `cleanup.policy` than `config`, or if it does not set a requested key and the default keeps or
   * promises less, as with `retention.ms`. Any other difference causes a warning, and so do configs
   * that the client may not read. Default: false.
   */
  readonly ifNotExists?: boolean;
}
