// "@sordini/client/internal" lets the simulator run the client on a simulated runtime. It is not
// part of the public API and may change in any version.

export type { Address } from "./runtime/address.ts";
export { ClusterClient } from "./cluster-client.ts";
export { Starts } from "./group/starts.ts";
export type { Runtime } from "./runtime/runtime.ts";
export type { Connection, OpenStream, StreamHandlers, Transport } from "./runtime/transport.ts";
