import { quoted } from "@sordini/base";
import { parseScheduledKey } from "../contracts/operator.ts";
import type { DeadLetter, Origin } from "../contracts/task.ts";
import { StreamsError } from "../errors.ts";

/** A record could not be decoded, or a callback or a serde has thrown `cause` for it. */
export class RecordFailedError extends StreamsError {
  override readonly name = "RecordFailedError";
  /** The record's topic, or null if a timer or the end of a window has failed. */
  readonly topic: string | null;
  readonly partition: number;
  /** The record's offset, or null like `topic`. */
  readonly offset: number | null;

  constructor({ origin, label, error }: DeadLetter, partition: number) {
    super(
      "RECORD_FAILED",
      `${describeOrigin(origin, partition)} failed in ${label}: ${describeError(error)}. Fix ` +
        "the cause, or set the deadLetter option to continue past such failures.",
      { cause: error },
    );
    this.topic = origin.kind === "record" ? origin.record.topic : null;
    this.partition = partition;
    this.offset = origin.kind === "record" ? origin.record.offset : null;
  }
}

function describeOrigin(origin: Origin, partition: number): string {
  if (origin.kind === "record") {
    return `The record at offset ${origin.record.offset} of ${origin.record.topic}-${partition}`;
  }
  const { atMs, id } = parseScheduledKey(origin.key);
  const where = `partition ${partition} of the store "${origin.store}"`;
  return `The timer or window ${quoted(id)} at time ${atMs} in ${where}`;
}

function describeError(error: unknown): string {
  if (error instanceof Error) return error.message.replace(/\.$/, "");
  // Converting an object to a string can itself throw.
  return typeof error === "object" && error !== null ? "an object was thrown" : String(error);
}
