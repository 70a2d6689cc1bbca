export {
  Cluster,
  createCluster,
  DirectoryInUseError,
  startCluster,
} from "./cluster.ts";
export type { ClientSettings, PasswordLogin, TlsContents } from "./client-settings.ts";
export type { ClusterFaults } from "./faults/types.ts";
export type { BrokerOptions, ClusterOptions } from "./options.ts";
export type * from "./security.ts";
export type { ListenerProxy, ProxiedListener } from "./proxy.ts";
export type { ProcessExit, NodeProcess } from "./node-process.ts";
export { freePorts } from "./ports.ts";
