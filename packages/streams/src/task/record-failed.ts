import { inspect } from "node:util";
import { quoted } from "@sordini/base";
import { describeError } from "@sordini/model";
import { parseScheduledKey } from "../contracts/operator.ts";
import type { DeadLetter, Origin } from "../contracts/task.ts";
import { RecordFailedError, StreamsError } from "../errors.ts";
import { parseTimeout, startedTimeoutKeys } from "../operators/timeouts.ts";

/** Returns the error with which a failure stops an app that has no dead-letter topic. */
export function stoppingError(failure: DeadLetter, partition: number): StreamsError {
  const { error } = failure;
  const isOwn =
    describeError(error, inspect).name === "StreamsError" && error instanceof StreamsError;
  return isOwn && error.code === "WRONG_PARTITION" ? error : recordFailed(failure, partition);
}

/** Returns the error that names a failed record, or a failed entry, of a task's partition. */
export function recordFailed(failure: DeadLetter, partition: number): RecordFailedError {
  const { origin, node, error } = failure;
  const { topic = null, offset = null } = origin.kind === "record" ? origin.record : {};
  return new RecordFailedError(
    `${describeOrigin(origin, partition)} failed in ${node.label}: ${messageOf(error)}. ` +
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
  if (origin.key.startsWith(startedTimeoutKeys.from)) {
    const { name, encodedKey } = parseTimeout({ id, value: origin.value });
    return `The timeout ${quoted(name)} of the key ${quoted(encodedKey)} in ${where}`;
  }
  return `The timer or window ${quoted(id)} at time ${atMs} in ${where}`;
}

function messageOf(error: unknown): string {
  return describeError(error, inspect).message.replace(/\.$/, "");
}
