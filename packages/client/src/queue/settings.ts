import { deduplicateMsMax, formatJobId, retryDelayMsMax } from "@sordini/model";
import { isPositionName } from "../cluster/job-names.ts";
import { groupSettings } from "../group/settings.ts";
import { maxProcessingMsDefault } from "../limits.ts";
import * as is from "../options/option-schemas.ts";
import {
  checkNumbers,
  checkOptionNames,
  checkSerdes,
  checkTypes,
  formatValue,
  invalid,
} from "../options/options.ts";
import { type RunSettings, runSettings } from "../run/settings.ts";
import type {
  AddJobOptions,
  QueueOptions,
  QueueRunOptions,
  RepeatJobOptions,
} from "../types/queue.ts";
import type { Topic, TopicDefinition } from "../types/topic.ts";

const attemptsDefault = 5;
const rateDurationMsMax = 86_400_000;
const attemptsMax = 1_000;
const backoffMsDefault = [2_000, 60_000] as const;
const addTypes = {
  delayMs: is.between(0, Number.MAX_SAFE_INTEGER),
  deduplicateMs: is.between(0, deduplicateMsMax),
  signal: is.signal,
};

export interface WorkerSettings extends RunSettings {
  readonly maxProcessingMs: number;
  /** The policy as the application gave it. On Kafka, only the defaults may be adapted. */
  readonly retry: QueueRunOptions["retry"];
  readonly rateLimit: QueueRunOptions["rateLimit"];
  readonly totalRateLimit: QueueRunOptions["totalRateLimit"];
}

/** Validates the options of `queue.run` and applies defaults. Throws INVALID_CONFIG. */
export function workerSettings(options: QueueRunOptions): WorkerSettings {
  const known = [
    "concurrency",
    "rateLimit",
    "totalRateLimit",
    "retry",
    "deadLetter",
    "maxProcessingMs",
    "onError",
    "signal",
  ];
  checkOptionNames(options, { subject: "a queue's run", known });
  const {
    maxProcessingMs = maxProcessingMsDefault,
    rateLimit,
    totalRateLimit,
    ...shared
  } = options;
  for (const [subject, limit] of Object.entries({ rateLimit, totalRateLimit })) {
    if (limit === undefined) continue;
    const fields = ["max", "durationMs"];
    checkOptionNames(limit, { subject, known: fields, required: fields });
    checkNumbers(limit, { max: 1, durationMs: 1 });
    checkTypes(limit, { durationMs: is.between(1, rateDurationMsMax) });
  }
  checkNumbers({ maxProcessingMs }, { maxProcessingMs: 1 });
  const settings = runSettings(shared, { attempts: attemptsDefault, backoffMs: backoffMsDefault });
  checkTypes(
    { attempts: settings.attempts, backoffMs: settings.backoffMsMax },
    { attempts: is.between(1, attemptsMax), backoffMs: is.between(0, retryDelayMsMax) },
  );
  return { ...settings, maxProcessingMs, rateLimit, totalRateLimit, retry: options.retry };
}

/** Validates the arguments of `client.queue`. Throws INVALID_CONFIG or INVALID_GROUP_ID. */
export function checkQueue(topic: Topic, options: QueueOptions): TopicDefinition {
  const definition = typeof topic === "string" ? { name: topic } : topic;
  if (typeof definition?.name !== "string") {
    throw invalid(`A topic must be a name or { name, key, value }, got ${formatValue(topic)}`);
  }
  checkSerdes(definition);
  const known = ["group", "producer"];
  checkOptionNames(options, { subject: "a queue", known });
  groupSettings({ group: options.group });
  if ((options.producer as { transactionalId?: unknown })?.transactionalId !== undefined) {
    throw invalid("A queue takes no transactionalId. Use tx.send to add a job in a transaction");
  }
  return definition;
}

/** Validates the options of `add` or `addMany`, and returns whether they have a delay or an id. */
export function needsScheduler(options: AddJobOptions, subject: "add" | "addMany"): boolean {
  const known = ["delayMs", "at", "signal", ...(subject === "add" ? ["id", "deduplicateMs"] : [])];
  checkOptionNames(options, { subject, known });
  checkTypes(options, addTypes);
  const { id, delayMs, at } = options;
  if (id !== undefined) checkNewId(id);
  else if (options.deduplicateMs !== undefined) throw invalid("deduplicateMs requires an id");
  if (at === undefined) return delayMs !== undefined || id !== undefined;
  if (delayMs !== undefined) throw invalid("Pass either delayMs or at, not both");
  if (Number.isFinite(at?.getTime?.())) return true;
  throw invalid(`at must be a valid Date, got ${formatValue(at)}`);
}

/** Validates the options of `queue.repeat`, whose expression the broker parses. */
export function checkRepeat(options: RepeatJobOptions): void {
  const known = ["id", "cron", "timeZone", "signal"];
  checkOptionNames(options, { subject: "repeat", known, required: ["id", "cron"] });
  checkTypes(options, { signal: is.signal });
  const { id, cron, timeZone = "UTC" } = options;
  checkNewId(id);
  for (const [name, text] of Object.entries({ cron, timeZone })) {
    if (typeof text === "string" && text.length >= 1 && text.length <= 255) continue;
    throw invalid(`${name} must be text of 1 to 255 characters, got ${formatValue(text)}`);
  }
}

/** Refuses an id such as `0:17`, with which `remove` would remove the job at that offset. */
function checkNewId(id: string): void {
  checkJobId(id);
  if (formatJobId({ kind: "scheduled", id }) === id && !isPositionName(id)) return;
  throw invalid(
    `The id ${formatValue(id)} has the form of the ids that the queue gives to other jobs. ` +
      `Add a prefix, as in ${formatValue(`job-${id}`)}`,
  );
}

/** Throws INVALID_CONFIG unless `id` can identify a delayed job. */
export function checkJobId(id: unknown): void {
  if (typeof id === "string" && id.length >= 1 && id.length <= 255 && id.isWellFormed()) return;
  throw invalid(`A job's id must be text of 1 to 255 characters, got ${formatValue(id)}`);
}
