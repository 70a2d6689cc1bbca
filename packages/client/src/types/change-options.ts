/** Options for admin calls that change something. */
export interface ChangeOptions {
  /** Validates the request without applying it (a dry run). Default: false. */
  readonly validateOnly?: boolean;
}

/** Options for `createTopics`. */
export interface CreateTopicsOptions extends ChangeOptions {
  /**
   * Skips the topics that already exist, whatever their partitions and configs are, and leaves them
   * out of the result. Default: false.
   */
  readonly ifNotExists?: boolean;
}
