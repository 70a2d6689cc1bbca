import { type Complete, decodeAs, type MessageClass } from "./complete.ts";
import { bounded, type EntryBounds } from "./entries.ts";

// These are the parts from which the definition of a gRPC method is built.

export const unary = { requestStream: false, responseStream: false } as const;
export const bidi = { requestStream: true, responseStream: true } as const;

export interface Codec<Sent, Received> {
  readonly serialize: (message: Sent) => Buffer;
  readonly deserialize: (bytes: Buffer) => Received;
}

/** `name` is the full name of the service, a slash and the name of the method. */
export function path(name: string) {
  return { path: `/${name}` };
}

/** Returns a method's request codec. Decoding refuses a request that exceeds `bounds`. */
export function request<Sent, Received>(
  { serialize, deserialize }: Codec<Sent, Received>,
  bounds: EntryBounds = {},
) {
  return { requestSerialize: serialize, requestDeserialize: bounded(deserialize, bounds) };
}

/** Returns a method's response codec. */
export function response<Sent, Received>({ serialize, deserialize }: Codec<Sent, Received>) {
  return { responseSerialize: serialize, responseDeserialize: deserialize };
}

/** Returns the codec of a generated message class. */
export function codec<Properties>(
  message: MessageClass<Properties>,
): Codec<Properties, Complete<Properties>> {
  return {
    serialize: (value) => asBuffer(message.encode(value).finish()),
    deserialize: (bytes) => decodeAs(message, bytes),
  };
}

function asBuffer(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}
