import { type Millis, utf8Decode } from "@sordini/base";

/** The header with a job's id. A job without it is named by its position, as in `0:17`. */
export const jobIdHeader = "sordini.job.id";

/** The header in which a run of a repeating job has its due time, in milliseconds since 1970. */
export const jobTickHeader = "sordini.job.tick.ms";

/** The header in which a tick names its own batch, which tells it from a copy of it. */
export const jobBatchHeader = "sordini.job.batch";

/** Returns the value of that header. Its length is fixed, so that a tick's size is predictable. */
export function jobBatchOf(batch: { producerId: number; producerEpoch: number }): string {
  return `${batch.producerId}:${batch.producerEpoch}`.padStart(22, "0");
}

/** The longest time for which the scheduler remembers an id, which is 365 days. */
export const deduplicateMsMax = 365 * 86_400_000;

/** The headers that identify a job. A new job must not inherit them from another. */
export const jobHeaders: ReadonlySet<unknown> = new Set([
  jobIdHeader,
  jobTickHeader,
  jobBatchHeader,
]);

/**
 * Returns the id and the tick's time that a job's headers state, each null if it is missing or
 * malformed. A tick of the repeating job `digest` has an id such as `digest@1767250800000`.
 */
export function jobIdentityOf(lastHeader: (name: string) => Uint8Array | null | undefined): {
  readonly id: string | null;
  readonly tickMs: Millis | null;
} {
  const idBytes = lastHeader(jobIdHeader);
  if (!idBytes?.length) return { id: null, tickMs: null };
  const id = utf8Decode(idBytes);
  const tickBytes = lastHeader(jobTickHeader);
  const tick = tickBytes ? utf8Decode(tickBytes) : "";
  if (!/^\d{1,15}$/.test(tick)) return { id, tickMs: null };
  return { id: `${id}@${tick}`, tickMs: Number(tick) };
}
