import { counted } from "@sordini/base";
import { ObjectStoreError } from "../format/object-store.ts";
import { hasCode, RestoreError } from "./ports.ts";

/** The topics that may open although they lack something, or true for all of them. */
export type AcceptedGaps = true | readonly string[];

/** After so many topics have failed in a row, the store or the cluster is probably down. */
const failuresInARowMax = 10;
const namedTopicsMax = 10;

export function acceptsGaps(accepted: AcceptedGaps | undefined, topic: string): boolean {
  return accepted === true || accepted?.includes(topic) === true;
}

/** Collects the gaps and errors of one run, and knows which topics they keep closed. */
export class Problems {
  readonly #accepted: AcceptedGaps | undefined;
  readonly #onNote: (text: string) => void;
  readonly #refusedGaps: string[] = [];
  readonly #reported = new Set<string>();
  readonly #withGaps = new Set<string>();
  readonly #errors = new Map<string, Error>();
  #failuresInARow = 0;

  constructor(accepted: AcceptedGaps | undefined, onNote: (text: string) => void) {
    this.#accepted = accepted;
    this.#onNote = onNote;
  }

  /** Reports that something of these topics is lost. Returns whether the user has accepted that. */
  addGap(topics: readonly string[], problem: string): boolean {
    const refusing = topics.filter((topic) => !acceptsGaps(this.#accepted, topic));
    const isAccepted = this.#accepted !== undefined && refusing.length === 0;
    for (const topic of refusing) this.#withGaps.add(topic);
    // Several steps can read the same lost object.
    const key = `${isAccepted} ${problem}`;
    if (this.#reported.has(key)) return isAccepted;
    this.#reported.add(key);
    if (!isAccepted) this.#refusedGaps.push(problem);
    this.#onNote(`${isAccepted ? "Accepted gap" : "Gap"}: ${problem}`);
    return isAccepted;
  }

  /** Runs a step that these topics need. An error of the store or the cluster stops only them. */
  async attempt(topics: readonly string[], step: () => Promise<unknown>): Promise<void> {
    if (topics.every((topic) => this.hasFailed(topic))) return;
    try {
      await step();
      if (!topics.some((topic) => this.hasFailed(topic))) this.#failuresInARow = 0;
    } catch (error) {
      if (!isOfStoreOrCluster(error)) throw error;
      const failed = topics.filter((topic) => !this.hasFailed(topic));
      if (failed.length === 0) return;
      for (const topic of failed) this.#errors.set(topic, error);
      this.#onNote(`Cannot restore ${listed(failed)}: ${error.message}`);
      // A cluster that refuses a record is up, and may accept those of other topics.
      if (!hasCode(error, "INVALID_RECORD")) this.#failuresInARow += 1;
      if (this.#failuresInARow >= failuresInARowMax) throw error;
    }
  }

  hasFailed(topic: string): boolean {
    return this.#errors.has(topic);
  }

  mayOpen(topic: string): boolean {
    return !this.hasFailed(topic) && !this.#withGaps.has(topic);
  }

  /** Throws the first error, or else a RestoreError if there is a gap that was not accepted. */
  throwIfAny(closed: readonly string[]): void {
    const [error] = this.#errors.values();
    if (error !== undefined) throw error;
    const [first] = this.#refusedGaps;
    if (first === undefined) return;
    const state =
      closed.length === 0 ? "All topics are open" : `These topics stay closed: ${listed(closed)}`;
    const names = this.#withGaps.size > namedTopicsMax ? [] : this.#withGaps;
    throw new RestoreError(
      `The restore has found ${counted(this.#refusedGaps.length, "gap")} (${first}). ${state}. ` +
        "To do without what is lost, run the same command with " +
        ["--accept-gaps", ...names].join(" "),
    );
  }
}

function isOfStoreOrCluster(error: unknown): error is Error {
  if (error instanceof ObjectStoreError) return true;
  return error instanceof Error && "code" in error && typeof error.code === "string";
}

function listed(topics: readonly string[]): string {
  const rest = topics.length - namedTopicsMax;
  return topics.slice(0, namedTopicsMax).join(", ") + (rest > 0 ? ` and ${rest} more` : "");
}
