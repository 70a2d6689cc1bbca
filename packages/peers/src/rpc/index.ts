export { type Addressee, addresseeHeader, encodeAddressee } from "./addressee.ts";
export * from "./authentication-service.ts";
export type { Complete } from "./complete.ts";
export type * from "./data-messages.ts";
export * from "./call-error.ts";
export * from "./calls.ts";
export * from "./channel.ts";
export { channelOptions } from "./channel-options.ts";
export * from "./delegation.ts";
export { deferDestroy } from "./deno-sessions.ts";
export {
  endWithFailure,
  isStatusError,
  sendable,
  toServiceError,
  toStatusError,
} from "./failures.ts";
export { EncodedMessage } from "./encoded.ts";
export { refusalOf } from "./entries.ts";
export { FrameInParts, frameOf } from "./framing.ts";
export type * from "./handlers.ts";
export * from "./limits.ts";
export { receiveWholeFrames } from "./receive-internals.ts";
export { bytesOf } from "./serialized.ts";
export * from "./services.ts";
export { grpc, sordini } from "./messages.ts";
export { relayService, writeRelayed } from "./relay-service.ts";
