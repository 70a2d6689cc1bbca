/** Options for admin calls that change something. */
export interface ChangeOptions {
  /** Validates the request without applying it (a dry run). Default: false. */
  readonly validateOnly?: boolean;
}
