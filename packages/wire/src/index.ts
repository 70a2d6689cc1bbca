export { type Api, type RequestOf, type ResponseOf, supportsVersion } from "./api.ts";
export * from "./apis.ts";
export * from "./frames.ts";
export { layoutOf } from "./layout.ts";
export * from "./limits.ts";
export { operationsOmitted } from "./messages/shared.ts";
export type { Draft, FieldType, Message } from "./schema.ts";
export * from "./stored-data.ts";
export * from "./private/call.ts";
