/** The user who runs a command. The command line implements this port with a terminal. */
export interface Operator {
  /** Whether `showProgress` is visible. If it is not, `run` prints its progress now and then. */
  readonly seesProgress: boolean;
  /** Replaces the line of progress. `text` is evaluated only when that line is redrawn. */
  showProgress(text: () => string): void;
  /** Rejects with a MirrorError if the output has failed, but may work again later. */
  print(lines: readonly string[]): Promise<void>;
  showPromotions(topics: readonly PlannedPromotion[]): Promise<void>;
  showReturns(topics: readonly PlannedReturn[]): Promise<void>;
  showGroups(groups: readonly GroupSummary[]): Promise<void>;
  /** Rejects unless the user agrees to `action`, such as "promote 2 topics". */
  confirm(action: string): Promise<void>;
}

/** The options of a command that shows a plan. */
export interface PlanOptions {
  readonly topics: RegExp;
  readonly dryRun?: boolean;
}

/** A mirror that `promote` is about to make writable. */
export interface PlannedPromotion {
  readonly name: string;
  /** The log end offset of each partition. */
  readonly ends: readonly number[];
  /** Says for how long `back` will be able to return the topic. */
  readonly wayBack: string;
}

/** A topic whose new records `back` is about to append to the source. */
export interface PlannedReturn {
  readonly name: string;
  readonly recordCount: number;
  /** Whether a record gets another offset on the source. */
  readonly isShifted: boolean;
}

export interface GroupSummary {
  readonly name: string;
  readonly state: string;
  readonly advice: string;
}
