import { jobPageMax } from "@sordini/model";
import { inChunks } from "../../cluster/chunks.ts";
import type { JobAdmin, JobPage, QueueName } from "../../types/jobs.ts";
import { settled, throwIfFailed } from "../items.ts";

const concurrentRetriesMax = 8;

/** These errors concern one job, which must not keep the later ones from being retried. */
const errorsOfOneJob = new Set(["INVALID_RECORD", "INVALID_RECORD_STATE", "MESSAGE_TOO_LARGE"]);

/** See `Admin.retryAllJobs`. It lists all jobs first, so it ends even if they keep failing. */
export async function retryAllJobs(admin: JobAdmin, queue: QueueName): Promise<number> {
  const jobs = [];
  const query = { state: "dead", limit: jobPageMax.count } as const;
  let cursor: string | null = null;
  do {
    const page: JobPage = await admin.listJobs(queue, { ...query, cursor });
    // Only the fields that identify a job are kept, because its content may be large.
    for (const { id, handle } of page.jobs) jobs.push({ id, handle });
    ({ cursor } = page);
  } while (cursor !== null);
  const outcomes = await inChunks(jobs, concurrentRetriesMax, async (chunk) => {
    const sent = await Promise.all(chunk.map((job) => settled(job.id, admin.retryJob(queue, job))));
    for (const { error } of sent) if (error && !errorsOfOneJob.has(error.code)) throw error;
    return sent;
  });
  throwIfFailed(outcomes);
  return outcomes.filter((each) => each.error === null && each.value).length;
}
