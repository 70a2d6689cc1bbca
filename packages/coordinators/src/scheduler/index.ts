export type * from "./commands.ts";
export {
  compareDue,
  contentBytesOf,
  countsOf,
  type DueJobs,
  emptySchedule,
  isClaimed,
  isScheduled,
  type Job,
  type Schedule,
  type ScheduleCounts,
} from "./image.ts";
export * from "./machine.ts";
export type { DuePosition, JobContent, SchedulerRecord } from "./records.ts";
export { decodeRecord, encodeRecord } from "./records.ts";
