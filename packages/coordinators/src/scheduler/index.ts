export type * from "./commands.ts";
export {
  applyRecord,
  compareDue,
  contentBytesOf,
  countsOf,
  type DueJobs,
  emptySchedule,
  findJob,
  isClaimable,
  isClaimed,
  jobsOf,
  type Job,
  type Schedule,
  type ScheduleCounts,
} from "./image.ts";
export * from "./machine.ts";
export type {
  Claim,
  DuePosition,
  JobContent,
  Repeat,
  SchedulerRecord,
  StoredJob,
} from "./records.ts";
export { decodeRecord, encodeRecord, withTick } from "./records.ts";
