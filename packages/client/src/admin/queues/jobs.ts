import { ByteReader, quoted, randomUuid, sleep, utf8Decode } from "@sordini/base";
import {
  type JobChange,
  type JobEntry,
  jobIdHeader,
  jobPageMax,
  jobStates,
  jobTickHeader,
  parseJobId,
} from "@sordini/model";
import { readBatchHeader, recordBytesOf, RecordView } from "@sordini/records";
import { callAny, requireSordini } from "../../cluster/calls.ts";
import type { LeadersContext } from "../../cluster/leader-calls.ts";
import { expandPartitions } from "../../cluster/topic-partitions.ts";
import { SchedulerRoute } from "../../cluster/scheduler-route.ts";
import { FetchedRecord } from "../../consumer/record.ts";
import { errorOf, SordiniError, TimeoutError } from "../../errors.ts";
import * as is from "../../option-schemas.ts";
import { checkOptions, invalid } from "../../options.ts";
import type {
  DeadJob,
  JobAdmin,
  JobPage,
  JobRef,
  JobState,
  ListedJob,
  ListJobsOptions,
  QueueName,
} from "../../types/jobs.ts";
import { retryAllJobs } from "./retry-all.ts";

/** A page can take long, so unlike other reads it is not sent to a second broker meanwhile. */
const repeatable = { isIdempotent: true };

/** No index leads from a job to its dead letter, so a search reads the list of dead jobs. */
const searchPagesMax = 100;

/** How a removal waits for a job that the scheduler is appending to its topic. */
const appendWait = { pollMs: 100, pollsMax: 100 };

/** A job that becomes ready during a search is still found, because `retrying` comes first. */
const changeableStates = {
  retry: ["dead"],
  promote: ["retrying"],
  remove: ["retrying", "ready", "dead"],
} as const;

type Change = Pick<JobChange, "action" | "id" | "topicId">;

/** Implements the methods of `JobAdmin`. */
export function jobAdmin(
  run: <T>(send: (context: LeadersContext) => Promise<T>) => Promise<T>,
): JobAdmin {
  const change = (action: JobChange["action"]) => (queue: QueueName, job: JobRef) => {
    const { id, topicId = null } = typeof job === "string" ? { id: job } : { ...job };
    return run((context) => changeJob(context, queue, { action, id, topicId }));
  };
  const admin: JobAdmin = {
    listJobs: (queue, options) => run((context) => listJobs(context, queue, options)),
    retryJob: change("retry"),
    retryAllJobs: (queue) => retryAllJobs(admin, queue),
    promoteJob: change("promote"),
    removeJob: change("remove"),
    listHandledJobs: (job) => run((context) => listHandledJobs(context, job)),
    describeTopicQueues: (topic) =>
      run((context) =>
        callAny(context, { name: "describeTopicQueues", request: { topic } }, repeatable),
      ),
  };
  return admin;
}

async function listJobs(context: LeadersContext, queue: QueueName, options: ListJobsOptions) {
  const page = await readPage(context, queue, options);
  const { state, id } = options;
  if (state !== "dead" || typeof id !== "string" || page.jobs.length > 0) return page;
  const moved = await findMoved(context, queue, { state, id });
  return moved === null ? page : { jobs: [moved], cursor: null };
}

/**
 * Finds a job by an id that it had earlier. For example, the scheduled job `order-7` becomes the
 * record `0:17`, and then a dead letter. The id of a repeating job does not name its ticks.
 */
async function findMoved(
  context: LeadersContext,
  queue: QueueName,
  { state, id }: { readonly state: JobState; readonly id: string },
): Promise<ListedJob | null> {
  const was = parseJobId(id);
  if (was.kind === "dead") return null;
  if (state !== "dead") {
    if (was.kind === "record") return null;
    return (await readPage(context, queue, { state, id, limit: 1 })).jobs[0] ?? null;
  }
  const matches = (job: ListedJob): boolean =>
    was.kind === "record"
      ? job.partition === was.partition && job.offset === was.offset
      : job.customId === was.id && job.headers.getAll(jobTickHeader).length === 0;
  let cursor: string | null = null;
  for (let pages = 0; pages < searchPagesMax; pages++) {
    const page = await readPage(context, queue, { state, cursor, limit: jobPageMax.count });
    const found = page.jobs.find(matches) ?? null;
    if (found !== null || page.cursor === null) return found;
    ({ cursor } = page);
  }
  throw new SordiniError(
    "POLICY_VIOLATION",
    `Job ${quoted(id)} is not in the first ${searchPagesMax} pages of ${state} jobs. ` +
      "List the jobs, and pass the id that the list shows.",
  );
}

async function readPage(
  context: LeadersContext,
  queue: QueueName,
  options: ListJobsOptions,
): Promise<JobPage> {
  const fields = { state: is.string, limit: is.anything, cursor: is.anything, id: is.string };
  checkOptions(options, { subject: "listJobs", fields, required: ["state"] });
  const { state, limit = 50, id = null } = options;
  if (!jobStates.includes(state)) {
    throw invalid(`The state must be one of ${jobStates.join(", ")}, but is ${quoted(state)}`);
  }
  if (!Number.isInteger(limit) || limit < 1 || limit > jobPageMax.count) {
    throw invalid(`limit must be an integer from 1 to ${jobPageMax.count}, but is ${limit}`);
  }
  const query = { ...(await checkQueue(context, queue)), state, id };
  let { cursor = null } = options;
  const jobs: ListedJob[] = [];
  let sizeBytes = 0;
  // The broker limits its work for one call, so a busy one can return few jobs or none.
  do {
    const request = { ...query, cursor, limit: limit - jobs.length };
    const page = await callAny(context, { name: "listJobs", request }, repeatable);
    ({ cursor } = page);
    for (const entry of page.jobs) {
      jobs.push(toJob(entry, queue, state));
      sizeBytes += entry.batch.length + (entry.error?.stack?.length ?? 0);
    }
  } while (cursor !== null && jobs.length < limit && sizeBytes < jobPageMax.bytes);
  return { jobs, cursor };
}

/** Changes a job where its id says that it is, or else where it has moved since. */
async function changeJob(context: LeadersContext, queue: QueueName, change: Change) {
  const { action, id } = change;
  for (let polls = 0; ; polls++) {
    if (await changeInPlace(context, queue, change)) return true;
    if (action !== "remove" || parseJobId(id).kind !== "scheduled") break;
    // A job whose append has begun cannot be cancelled, and is not in the topic yet.
    const [job] = (await readPage(context, queue, { state: "scheduled", id })).jobs;
    if (job === undefined || job.cron !== null) break;
    if (polls === appendWait.pollsMax) {
      const message = `Job ${quoted(id)} is still being appended to its topic. Try again.`;
      throw new TimeoutError(message, { topic: queue.topic });
    }
    await sleep(context.runtime.timers, appendWait.pollMs);
  }
  for (const state of changeableStates[action]) {
    const moved = await findMoved(context, queue, { state, id });
    if (moved !== null) return changeInPlace(context, queue, { ...moved, action });
  }
  return false;
}

async function changeInPlace(
  context: LeadersContext,
  queue: QueueName,
  { action, id, topicId }: Change,
): Promise<boolean> {
  if (typeof id !== "string" || id === "") {
    throw invalid("A job's id must be a non-empty string. Take it from the list of jobs.");
  }
  const request = { ...(await checkQueue(context, queue)), action, id, topicId };
  const job = parseJobId(id);
  if (job.kind !== "scheduled" || action === "retry") {
    return (await callAny(context, { name: "changeJob", request }, repeatable)).isChanged;
  }
  const { topic } = queue;
  const { results } = await new SchedulerRoute(context, topic).alter({
    topic,
    writerId: randomUuid(context.runtime.rng),
    sequence: 0,
    changes: [{ id: job.id, action: action === "remove" ? "cancel" : action }],
  });
  const [result] = results;
  if (result?.errorCode === 0) return action === "remove" ? result.isRemoved : result.isPromoted;
  throw errorOf(result?.errorCode ?? -1, result?.errorMessage, { topic });
}

async function listHandledJobs(
  context: LeadersContext,
  { queue, id }: Pick<DeadJob, "queue" | "id">,
) {
  const job = parseJobId(id);
  if (job.kind !== "dead") throw invalid(`${quoted(id)} is not the id of a dead job`);
  const { partition, letter } = job;
  const request = { groupId: queue.group, topic: queue.topic, partition, letter };
  return callAny(context, { name: "listHandledJobs", request }, repeatable);
}

/** Fails early on Kafka and for a missing topic, and returns the fields that name the queue. */
export async function checkQueue(context: LeadersContext, queue: QueueName) {
  if (typeof queue?.group !== "string" || typeof queue.topic !== "string") {
    throw invalid("A queue must be named as { group, topic }, with two strings");
  }
  await requireSordini(context.brokers, "listJobs");
  await expandPartitions(context, [queue.topic]);
  return { groupId: queue.group, topic: queue.topic };
}

function toJob(entry: JobEntry<string>, { topic }: QueueName, state: JobState): ListedJob {
  const { batch, ...facts } = entry;
  const location = parseJobId(entry.id);
  const partition = location.kind === "scheduled" ? null : location.partition;
  const bytes = new Uint8Array(Buffer.from(batch, "base64"));
  const header = readBatchHeader(bytes, 0);
  const reader = new ByteReader(recordBytesOf(bytes, { position: 0, header }));
  const view = new RecordView(reader, header);
  const topicPartition = { topic, partition: partition ?? -1 };
  const { headers } = new FetchedRecord(view, { topicPartition, header, definition: undefined });
  const idBytes = headers.getAll(jobIdHeader).at(-1);
  const customId = idBytes ? utf8Decode(idBytes) : null;
  return { ...facts, customId, state, partition, key: view.key, value: view.value, headers };
}
