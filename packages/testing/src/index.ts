export type { ClientSettings, PasswordLogin, TlsContents } from "./client-settings.ts";
export { type Cluster, startCluster } from "./cluster.ts";
export type { ClusterFaults } from "./faults/types.ts";
export type { NodeProcess, ProcessExit } from "./node-process.ts";
export type { BrokerOptions, ClusterOptions } from "./options.ts";
export type * from "./security.ts";

/** @internal `sordini dev` and our own tests start the nodes themselves. */
export { createCluster, DirectoryInUseError } from "./cluster.ts";
/** @internal */
export { freePorts } from "./ports.ts";
/** @internal */
export type { ListenerProxy, ProxiedListener } from "./proxy.ts";
