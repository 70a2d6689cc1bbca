import { type Failure, failure, type Millis } from "@sordini/base";
import type { ScheduleChange } from "@sordini/coordinators/scheduler";
import { isInternalTopic } from "@sordini/metadata";
import type { RecordRules } from "./record-rules.ts";
import type { AlterScheduleRequest, RequestedChange } from "./types.ts";

const changesMax = 1_000;
/** Bounds the memory of one decoded record, because a delivery round always reads at least one. */
const headersMax = 10_000;
/** The latest time that a JavaScript `Date` can hold. */
const dueMsMax = 8.64e15;

/** Returns why a request is invalid as a whole, or null. */
export function checkRequest({ topic, writerId, changes }: AlterScheduleRequest): Failure | null {
  if (isInternalTopic(topic)) {
    const message = `Records cannot be scheduled for the internal topic ${topic}`;
    return failure("INVALID_TOPIC_EXCEPTION", message);
  }
  if (changes.length === 0 || changes.length > changesMax) {
    const message = `A request needs 1 to ${changesMax} changes, not ${changes.length}`;
    return failure("INVALID_REQUEST", message);
  }
  return checkId(writerId, { name: "writer", lengthMax: 64 });
}

/**
 * Validates one change, and computes its due time. A restored job keeps a due time in the past,
 * which preserves the order of delivery. It is not checked against the topic's settings, because
 * its original cluster has already acknowledged it.
 */
export function toChange(
  change: RequestedChange,
  rules: RecordRules,
  { nowMs, isImport }: { readonly nowMs: Millis; readonly isImport: boolean },
): ScheduleChange {
  const { id, action, atMs, delayMs, headers } = change;
  const invalidId = checkId(id, { name: "scheduled record", lengthMax: 255 });
  if (invalidId !== null) return { kind: "invalid", reason: invalidId };
  if (action === "cancel") return { kind: "cancel", id };
  const dueMs = atMs === -1 ? nowMs + delayMs : Math.max(atMs, isImport ? 0 : nowMs);
  if (atMs < -1 || delayMs < 0 || dueMs > dueMsMax) {
    const message = `The time (${atMs}) and the delay (${delayMs}) must be 0 to ${dueMsMax} ms`;
    return { kind: "invalid", reason: failure("INVALID_TIMESTAMP", message) };
  }
  if (headers.length > headersMax) {
    const message = `A scheduled record may have ${headersMax} headers, not ${headers.length}`;
    return { kind: "invalid", reason: failure("INVALID_RECORD", message) };
  }
  const reason = isImport ? null : rules.check(change);
  if (reason !== null) return { kind: "invalid", reason };
  return { kind: "schedule", id, dueMs, content: change };
}

function checkId(id: string, { name, lengthMax }: { name: string; lengthMax: number }) {
  if (id.length > 0 && id.length <= lengthMax && id.isWellFormed()) return null;
  const message = `The id of a ${name} must be valid text of 1 to ${lengthMax} characters`;
  return failure("INVALID_REQUEST", message);
}
