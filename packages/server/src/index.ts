export { openLogsOffline } from "./offline-logs.ts";
export { type RunningServer, startServer } from "./server.ts";
export { tuneProcess } from "./node-flags.ts";
export {
  examineDirectories,
  type ExaminedDirectory,
  type LockedDirectories,
} from "./recovery/examined-directory.ts";
export { finishInterrupted } from "./recovery/finish-interrupted.ts";
export { findInterrupted, type RecoveryMoves } from "./recovery/moves.ts";
export { executeRecovery, planRecovery, type RecoveryPlan } from "./recovery/recover-quorum.ts";
