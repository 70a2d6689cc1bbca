export { StreamsError, type StreamsErrorCode } from "./errors.ts";
export { RecordFailedError } from "./task/record-failed.ts";
export { topology } from "./topology.ts";
export { hopping, session, tumbling } from "./topology/windows.ts";
export type * from "./types/app.ts";
export type * from "./types/queries.ts";
export type * from "./types/state.ts";
export type * from "./types/stream.ts";
export type * from "./types/topology.ts";
