import { type Crc32c, type Failure, failure, isFailure, quoted } from "@sordini/base";
import type { ReadableReplica } from "@sordini/broker/feature";
import { findJob, type Job, type Schedule } from "@sordini/coordinators/scheduler";
import { formatJobId, type JobEntries, type JobEntry, jobPageMax } from "@sordini/model";
import { readJobs } from "../scheduler/read-jobs.ts";
import type { listScheduledJobs, RequestOf } from "./calls.ts";
import { entryOf } from "./entries.ts";

/** Lists scheduled jobs by due time. A cursor is the position of the previous page's last job. */
export async function listScheduled(
  { schedule, log }: { readonly schedule: Schedule; readonly log: ReadableReplica },
  { limit, cursor, id }: RequestOf<typeof listScheduledJobs>,
  crc32c: Crc32c,
): Promise<JobEntries | Failure> {
  const match = /^due:(\d{1,16}):(\d{1,15})$/.exec(cursor ?? "");
  if (cursor !== null && match === null) return invalidCursor(cursor);
  const after = match && { dueMs: Number(match[1]), offset: Number(match[2]) };
  const selected: Job[] = [];
  let sizeBytes = 0;
  let next: string | null = null;
  for (const job of id === null ? schedule.byDue.after(after) : [findListed(schedule, id)]) {
    const last = selected.at(-1);
    if (last !== undefined && (selected.length >= limit || sizeBytes >= jobPageMax.bytes)) {
      next = `due:${last.dueMs}:${last.offset}`;
    }
    if (job === undefined || next !== null) break;
    selected.push(job);
    sizeBytes += job.sizeBytes;
  }
  const contents = await readJobs(log, selected);
  const jobs: JobEntry[] = [];
  for (const job of selected) {
    const content = contents.get(job.offset);
    if (content === undefined) continue;
    if (isFailure(content)) return content;
    const entry = entryOf(formatJobId({ kind: "scheduled", id: job.id }), content, { crc32c });
    jobs.push({ ...entry, ...job.repeat, dueAtMs: job.dueMs });
  }
  return { jobs, cursor: next };
}

/** Lists the first page of the repeating jobs, by id. */
export function listRepeating({ repeating }: Schedule) {
  const repeatingJobs = [];
  for (const { id, repeat } of repeating.after(null)) {
    if (repeatingJobs.length === jobPageMax.count) break;
    if (repeat) repeatingJobs.push({ id: formatJobId({ kind: "scheduled", id }), ...repeat });
  }
  return { repeatingJobs, repeatingCount: repeating.size };
}

/** Unlike `findJob`, it also finds a job whose append has begun, as the whole list does. */
function findListed(schedule: Schedule, id: string): Job | undefined {
  const [newest] = schedule.byId.after({ id, offset: Infinity });
  return findJob(schedule, id) ?? (newest?.id === id ? newest : undefined);
}

export function invalidCursor(cursor: string): Failure {
  return failure(
    "INVALID_REQUEST",
    `The cursor ${quoted(cursor)} is invalid. Pass that of the previous page of the same state.`,
  );
}
