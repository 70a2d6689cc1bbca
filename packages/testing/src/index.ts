export {
  Cluster,
  type ClusterOptions,
  createCluster,
  DirectoryInUseError,
  startCluster,
} from "./cluster.ts";
export type { ListenerProxy, ProxiedListener } from "./proxy.ts";
export type { ProcessExit, NodeProcess } from "./node-process.ts";
export { freePorts } from "./ports.ts";
