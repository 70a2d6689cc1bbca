import { escapedBytesOf, type Failure, failure, isFailure, type Offset } from "@sordini/base";
import { internalTimeoutMs } from "@sordini/broker/feature";
import { topicByName } from "@sordini/metadata";
import { type JobChange, type JobEntry, type LetterPosition, parseJobId } from "@sordini/model";
import { BatchBuilder, iterateRecords, readBatchHeader, recordBytesOf } from "@sordini/records";
import { only } from "@sordini/replication";
import { compressToFit } from "../share/dead-letters.ts";
import { forgetRedriven, readDead } from "./dead-jobs.ts";
import type { ReadEntries } from "./entries.ts";
import { readRecord } from "./list-records.ts";
import type { PartitionScope } from "./scope.ts";

/** Changes a job in the window, which the caller then stores. Returns false if the id is stale. */
export async function changeJob(
  scope: PartitionScope,
  { action, id }: Pick<JobChange, "action" | "id">,
): Promise<boolean | Failure> {
  const job = parseJobId(id);
  if (job.kind === "dead" && action !== "promote") return changeDead(scope, job.letter, action);
  if (job.kind !== "record") return false;
  if (action === "promote") return scope.window.jobs.promote(job.offset);
  return action === "remove" ? remove(scope, job.offset) : retryPending(scope, job.offset);
}

async function remove(scope: PartitionScope, offset: Offset): Promise<boolean | Failure> {
  const { window } = scope;
  if (offset >= window.next) {
    const read = await readRecord(scope, offset);
    if (isFailure<ReadEntries>(read)) return read;
    if (read.jobs.length === 0) return false;
  }
  // A worker may have fetched the job during the read.
  if (offset < window.next) return removeDelivered(scope, offset);
  const result = window.jobs.removeUndelivered(offset);
  // A removed job must not count as the oldest one while no worker fetches.
  while (window.jobs.removedWithin(only(window.next)).length > 0) window.skip(only(window.next));
  return result === "full" ? tooManyRemoved : result;
}

function removeDelivered(scope: PartitionScope, offset: Offset): boolean {
  const { host, groupId, leader, window } = scope;
  const topic = host.view.shareGroupSettings(groupId).deadLetterTopic;
  const count = topicByName(host.view.image, topic ?? "")?.partitions.size;
  // The append of a pending letter may have succeeded although it has timed out.
  if (topic && count && window.needsDeadLetter(offset)) {
    window.jobs.skipInRedrive(offset, { topic, partition: leader.ref.partition % count });
  }
  return window.jobs.remove(offset);
}

/** Retries a job whose dead letter has not been written yet. */
function retryPending(scope: PartitionScope, offset: Offset): boolean | Failure {
  const { window } = scope;
  if (!window.needsDeadLetter(offset)) return false;
  if (offset < firstKept(scope)) return noContent;
  removeDelivered(scope, offset);
  window.jobs.revive(offset);
  return true;
}

async function changeDead(
  scope: PartitionScope,
  letter: LetterPosition,
  action: "retry" | "remove",
): Promise<boolean | Failure> {
  const { jobs } = scope.window;
  const failed = await forgetRedriven(scope, { requireStable: true });
  if (failed !== null) return failed;
  if (!jobs.isDead(letter)) return false;
  const wanted = { offsets: [letter.offset], bytesMax: 1, isWhole: action === "retry" };
  const read = await readDead(scope, letter, wanted);
  if (isFailure<ReadEntries>(read)) return read;
  const [job] = read.jobs;
  if (job === undefined || job.offset === null) return false;
  if (action === "retry") {
    const original = await readRecord(scope, job.offset);
    if (isFailure<ReadEntries>(original)) return original;
    if (canRevive(scope, { job, original: original.jobs[0] })) jobs.revive(job.offset);
    else {
      const refused = await appendCopy(scope, job);
      if (refused !== null) return refused;
    }
  }
  jobs.onHandled(job.offset, letter);
  return true;
}

/**
 * Returns whether a dead job can run again at its own offset, where no other group gets it again.
 * The record must still be there, and must not be about to be deleted.
 */
function canRevive(
  scope: PartitionScope,
  { job, original }: { readonly job: JobEntry; readonly original: JobEntry | undefined },
): boolean {
  const { host, leader, window } = scope;
  const { offset = null, timestampMs = null } = original ?? {};
  if (offset === null || timestampMs === null) return false;
  if (offset < firstKept(scope) || offset >= window.next) return false;
  if (job.isOmitted) return true;
  // After an unclean election, another record can have the offset.
  if (job.timestampMs !== timestampMs || job.sizeBytes !== original?.sizeBytes) return false;
  const { retentionMs, retentionBytes, cleanupPolicy } = leader.config;
  if (cleanupPolicy.includes("compact")) return false;
  if (retentionMs >= 0 && host.clock.wallMs() - timestampMs > 0.9 * retentionMs) return false;
  return retentionBytes < 0 || offset - leader.logStart > 0.1 * (leader.logEnd - leader.logStart);
}

/** Returns the offset at which the log will start once the deletions in flight have ended. */
function firstKept({ host, leader }: PartitionScope): Offset {
  return Math.max(leader.logStart, host.partitions.get(leader.ref)?.pins.announcedStart ?? 0);
}

/** Appends a dead letter's copy of its job. Until that has committed, the job stays dead. */
async function appendCopy(scope: PartitionScope, job: JobEntry): Promise<Failure | null> {
  const { host, leader } = scope;
  if (job.isOmitted) return noContent;
  const header = readBatchHeader(job.batch, 0);
  const builder = new BatchBuilder({ bytesMax: Infinity });
  for (const record of iterateRecords(recordBytesOf(job.batch, { position: 0, header }), header)) {
    const headers = record
      .readHeaders()
      .map(({ key, value }) => ({ key: escapedBytesOf(key) ?? key, value }));
    builder.append({ key: record.key, value: record.value, headers }, host.clock.wallMs());
  }
  const { topicId, partition } = leader.ref;
  const topic = host.view.topicName(topicId) ?? "";
  const batchBytesMax = host.view.topicSetting(topic, "max.message.bytes");
  const built = builder.build({ crc32c: host.crc32c });
  const batch = await compressToFit(built, { batchBytesMax }, { ...host, leader });
  if (isFailure<Uint8Array>(batch)) return batch;
  // A deposed leader must not send a job that its successor has already retried.
  const fenced = await scope.commit();
  return fenced ?? host.calls.append({ topicId, partition }, batch, internalTimeoutMs);
}

const noContent = failure(
  "INVALID_RECORD_STATE",
  "Cannot retry the job: its record has been deleted, and no dead letter has a copy. Remove it.",
);
const tooManyRemoved = failure(
  "POLICY_VIOLATION",
  "The partition has too many removed and dead jobs. Run a worker, redrive, or reset the queue.",
);
