// These messages refer to their record batches instead of containing copies. A client therefore
// copies a batch only once, into grpc-js's frame, and a broker copies only small batches
// (docs/adr/0071). grpc-js reads only the length of a serialized message and calls its `copy`;
// test/gathered.test.ts fails if a new version needs more.

import { EncodedMessage, fieldHead } from "./encoded.ts";

/** One length-delimited field. Its value is `head`, then a bytes field made of `recordSets`. */
export interface GatheredField {
  readonly head: Uint8Array;
  readonly recordSets: readonly Uint8Array[];
}

export interface GatheredShape {
  /** Encoded fields that come before the repeated one. */
  readonly prefix: Uint8Array;
  readonly fieldNumber: number;
  readonly bytesFieldNumber: number;
  readonly fields: readonly GatheredField[];
}

export class GatheredMessage extends EncodedMessage {
  constructor({ prefix, fieldNumber, bytesFieldNumber, fields }: GatheredShape) {
    const parts = [prefix];
    for (const { head, recordSets } of fields) {
      const payloadBytes = recordSets.reduce((sum, chunk) => sum + chunk.length, 0);
      const payloadHead = payloadBytes === 0 ? empty : fieldHead(bytesFieldNumber, payloadBytes);
      const fieldBytes = head.length + payloadHead.length + payloadBytes;
      parts.push(fieldHead(fieldNumber, fieldBytes), head, payloadHead, ...recordSets);
    }
    super(parts);
  }
}

const empty = new Uint8Array(0);
