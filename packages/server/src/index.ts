export { containerDefaults } from "./config/container.ts";
export { environmentProperties } from "./config/environment.ts";
export { applyImageConventions } from "./config/images/apply.ts";
export { ConfigError, type LoadedConfig, loadConfig } from "./config/load.ts";
export { parseProperties } from "./config/properties.ts";
export { readConfig } from "./config/read.ts";
export type { ServerConfig } from "./config/server-config.ts";
export { NodeFiles } from "./files-node.ts";
export { openObjectStore } from "./object-store/open.ts";
export { openLogsOffline } from "./offline-logs.ts";
export { type RunningServer, startServer } from "./server.ts";
export { ServerError } from "./server-error.ts";
export { tuneProcess } from "./node-flags.ts";
export {
  examineDirectories,
  type ExaminedDirectory,
  type LockedDirectories,
} from "./recovery/examined-directory.ts";
export { finishInterrupted } from "./recovery/finish-interrupted.ts";
export { findInterrupted, type RecoveryMoves } from "./recovery/moves.ts";
export { executeRecovery, planRecovery, type RecoveryPlan } from "./recovery/recover-quorum.ts";
