/** The header that carries the id which the application gave to a job. */
export const jobIdHeader = "sordini.job.id";

/** The header in which a run of a repeating job has its due time, in milliseconds since 1970. */
export const jobTickHeader = "sordini.job.tick.ms";

/** The longest time for which the scheduler remembers an id, which is 365 days. */
export const deduplicateMsMax = 365 * 86_400_000;
