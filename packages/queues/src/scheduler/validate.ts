import {
  type Failure,
  failure,
  isFailure,
  type Millis,
  quoted,
  utf8Decode,
  utf8Encode,
} from "@sordini/base";
import {
  type JobContent,
  type ScheduleChange,
  type StoredJob,
  withTick,
} from "@sordini/coordinators/scheduler";
import { isInternalTopic } from "@sordini/metadata";
import { deduplicateMsMax } from "@sordini/model";
import { nextTickOf } from "./cron.ts";
import type { RecordRules } from "./record-rules.ts";
import type { AlterScheduleRequest, RequestedChange } from "./types.ts";

interface Scope {
  readonly nowMs: Millis;
  /** How far `nowMs` may be behind. A delay gets this much longer, so that it never ends early. */
  readonly lagMsMax: Millis;
  readonly isImport: boolean;
}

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
  scope: Scope,
): ScheduleChange {
  const { id, action, atMs } = change;
  const invalidId = checkId(id, { name: "scheduled record", lengthMax: 255 });
  if (invalidId !== null) return { kind: "invalid", reason: invalidId };
  if (action === "cancel" || action === "promote") return { kind: action, id };
  if (action === "remember" && scope.isImport) {
    return { kind: action, id, untilMs: Math.max(0, atMs) };
  }
  if (action !== "schedule" && action !== "add") {
    const message = `The action must be schedule, add, cancel or promote, not ${quoted(action)}`;
    return { kind: "invalid", reason: failure("INVALID_REQUEST", message) };
  }
  const job = toJob(change, scope);
  if (isFailure<StoredJob>(job)) return { kind: "invalid", reason: job };
  if (scope.isImport) return { kind: "import", id, job };
  const reason = rules.check(job.cron === "" ? job : withTick(job, job.dueMs));
  return reason === null ? { kind: action, id, job } : { kind: "invalid", reason };
}

function toJob(change: RequestedChange, scope: Scope): StoredJob | Failure {
  const { nowMs, lagMsMax, isImport } = scope;
  const { atMs, delayMs, deduplicateMs = 0, partition, key, value, headers } = change;
  const startMs = delayMs > 0 ? nowMs + lagMsMax : nowMs;
  const dueMs = atMs === -1 ? startMs + delayMs : Math.max(atMs, isImport ? 0 : nowMs);
  if (atMs < -1 || delayMs < 0 || dueMs > dueMsMax) {
    const message = `The time (${atMs}) and the delay (${delayMs}) must be 0 to ${dueMsMax} ms`;
    return failure("INVALID_TIMESTAMP", message);
  }
  if (deduplicateMs < 0 || deduplicateMs > deduplicateMsMax) {
    const message = `deduplicateMs must be 0 to ${deduplicateMsMax}, not ${deduplicateMs}`;
    return failure("INVALID_REQUEST", message);
  }
  if (headers.length > headersMax) {
    const message = `A scheduled record may have ${headersMax} headers, not ${headers.length}`;
    return failure("INVALID_RECORD", message);
  }
  const job = { dueMs, deduplicateMs, cron: "", timeZone: "", partition, key, value, headers };
  if (!change.cron) return job;
  // The image keeps the expression, and a slice would keep the untrimmed text in memory with it.
  const cron = utf8Decode(utf8Encode(change.cron.trim()));
  const repeat = { cron, timeZone: change.timeZone || "UTC" };
  const tickMs = isImport ? dueMs : nextTickOf(repeat, nowMs);
  if (typeof tickMs !== "number") return tickMs;
  return { ...job, ...repeat, dueMs: tickMs, deduplicateMs: 0 };
}

function checkId(id: string, { name, lengthMax }: { name: string; lengthMax: number }) {
  if (id.length > 0 && id.length <= lengthMax && id.isWellFormed()) return null;
  const message = `The id of a ${name} must be valid text of 1 to ${lengthMax} characters`;
  return failure("INVALID_REQUEST", message);
}

/** Returns whether two jobs have the same partition, key, value and headers. */
export function isSameContent(a: JobContent, b: JobContent): boolean {
  if (a.partition !== b.partition || a.headers.length !== b.headers.length) return false;
  const hasSameHeaders = a.headers.every(({ key, value }, index) => {
    const other = b.headers[index];
    return key === other?.key && isSameBytes(value, other.value);
  });
  return hasSameHeaders && isSameBytes(a.key, b.key) && isSameBytes(a.value, b.value);
}

function isSameBytes(a: Uint8Array | null, b: Uint8Array | null): boolean {
  if (a === null || b === null) return a === b;
  return a.length === b.length && a.every((byte, index) => byte === b[index]);
}
