import { connectionBytesMax } from "@sordini/base";
import { type Api, type RequestOf, type ResponseOf } from "./api.ts";
import { string as decodeString } from "./decoder.ts";
import { string as encodeString } from "./encoder.ts";
import { MessageReader } from "./message-reader.ts";
import { MessageWriter } from "./message-writer.ts";
import type { Draft, Message } from "./schema.ts";

// On the connection, each message is a frame that consists of an int32 size, a header and a body.

/** Every frame is encoded here and then copied, which is cheaper than a new buffer for each. */
const writer = new MessageWriter();
// A connection would be closed instead of carrying a larger frame, so it is not built to its end.
writer.bytesMax = connectionBytesMax;

export interface RequestHeader {
  readonly apiKey: number;
  readonly apiVersion: number;
  /** The id that the response must repeat. */
  readonly correlationId: number;
  readonly clientId: string | null;
}

/** A request of which only the header has been read. Its API or version may be unsupported. */
export interface IncomingRequest {
  readonly header: RequestHeader;
  readonly body: MessageReader;
}

/** Reads the header of a request. `frame` excludes the size, and the request keeps views of it. */
export function openRequest(frame: Uint8Array): IncomingRequest {
  const body = new MessageReader(frame);
  const header = {
    apiKey: body.int16(),
    apiVersion: body.int16(),
    correlationId: body.int32(),
    clientId: decodeString(body),
  };
  return { header, body };
}

/**
 * Reads the body of a request, which can be done only once. `api` must support the header's
 * version. Trailing bytes are ignored, as in Kafka. Throws MalformedError.
 */
export function decodeRequest<A extends Api>(api: A, { header, body }: IncomingRequest) {
  const codec = api.codec(header.apiVersion);
  if (codec.isFlexible) skipTaggedFields(body);
  return codec.decodeRequest(body) as RequestOf<A>;
}

/** Encodes a response frame as pieces for one vectored write. Large record bytes are not copied. */
export function encodeResponse<A extends Api>(
  api: A,
  to: Pick<RequestHeader, "apiVersion" | "correlationId">,
  response: ResponseOf<A>,
): Uint8Array[] {
  const codec = api.codec(to.apiVersion);
  writer.reset();
  writer.int32(0).int32(to.correlationId);
  if (hasTaggedHeader(api, to.apiVersion)) writer.uvarint(0);
  codec.encodeResponse(writer, response);
  return finished();
}

/** Encodes a request frame, as a client does. */
export function encodeRequest<A extends Api>(
  api: A,
  header: Omit<RequestHeader, "apiKey">,
  request: Draft<A["request"]>,
): Uint8Array[] {
  const codec = api.codec(header.apiVersion);
  writer.reset();
  writer.int32(0).int16(api.key).int16(header.apiVersion).int32(header.correlationId);
  if (header.clientId === null) writer.int16(-1);
  else encodeString(writer, header.clientId);
  if (codec.isFlexible) writer.uvarint(0);
  codec.encodeRequest(writer, request);
  return finished();
}

/**
 * Decodes a response, as a client does. `frame` excludes the size. `apiVersion` is the request's.
 */
export function decodeResponse<A extends Api>(api: A, apiVersion: number, frame: Uint8Array) {
  const reader = new MessageReader(frame);
  reader.trust(); // The metadata of a large cluster has more entries than a request may have.
  const correlationId = reader.int32();
  if (hasTaggedHeader(api, apiVersion)) skipTaggedFields(reader);
  const response = api.codec(apiVersion).decodeResponse(reader) as Message<A["response"]>;
  return { correlationId, response };
}

/**
 * Encodes the frame that tells the SDK that its request is too large. Few responses have a field
 * for that, so it consists of the complement of the correlation id and the reason.
 */
export function encodeRefusal(correlationId: number, reason: string): Uint8Array[] {
  writer.reset();
  writer.int32(0).int32(~correlationId);
  encodeString(writer, reason);
  return finished();
}

/** Returns the reason if `frame` is the refusal of this request, or else null. */
export function decodeRefusal(correlationId: number, frame: Uint8Array): string | null {
  const reader = new MessageReader(frame);
  return reader.int32() === ~correlationId ? decodeString(reader) : null;
}

const apiVersionsKey = 18;

// ApiVersions always uses the old header, because the client does not know our versions yet.
function hasTaggedHeader(api: Api, version: number): boolean {
  return api.codec(version).isFlexible && api.key !== apiVersionsKey;
}

function skipTaggedFields(reader: MessageReader): void {
  for (let left = reader.tagCount(); left > 0; left--) {
    reader.uvarint();
    reader.skip(reader.uvarint());
  }
}

function finished(): Uint8Array[] {
  writer.setUint32(0, writer.size - 4);
  return writer.pieces();
}
