import { quoted } from "@sordini/base";
import { parseScheduledKey } from "../contracts/operator.ts";
import type { DeadLetter, Origin } from "../contracts/task.ts";
import { RecordFailedError } from "../errors.ts";

/** Returns the error that names a failed record, or a failed entry, of a task's partition. */
export function recordFailed(failure: DeadLetter, partition: number): RecordFailedError {
  const { origin, label, error } = failure;
  const { topic = null, offset = null } = origin.kind === "record" ? origin.record : {};
  return new RecordFailedError(
    `${describeOrigin(origin, partition)} failed in ${label}: ${describeError(error)}. ` +
      "Fix the cause, or set the deadLetter option to continue past such failures.",
    { topic, partition, offset, cause: error },
  );
}

function describeOrigin(origin: Origin, partition: number): string {
  if (origin.kind === "record") {
    return `The record at offset ${origin.record.offset} of ${origin.record.topic}-${partition}`;
  }
  const { atMs, id } = parseScheduledKey(origin.key);
  const where = `partition ${partition} of the store "${origin.store}"`;
  return `The timer or window ${quoted(id)} at time ${atMs} in ${where}`;
}

export function describeError(error: unknown): string {
  if (error instanceof Error) return error.message.replace(/\.$/, "");
  // Converting an object to a string can itself throw.
  return typeof error === "object" && error !== null ? "an object was thrown" : String(error);
}
