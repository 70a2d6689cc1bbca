// This message refers to its record batches, so that a leader copies only the small ones
// (docs/adr/0071). grpc-js reads only the length of a serialized message and calls its `copy`;
// test/gathered.test.ts fails if a new version needs more.

import { EncodedMessage, fieldHead } from "./encoded.ts";

/** One length-delimited field. Its value is `head`, then a bytes field made of `recordSets`. */
export interface GatheredField {
  readonly head: Uint8Array;
  readonly recordSets: readonly Uint8Array[];
}

export interface GatheredShape {
  readonly fieldNumber: number;
  readonly bytesFieldNumber: number;
  readonly fields: readonly GatheredField[];
}

export class GatheredMessage extends EncodedMessage {
  constructor({ fieldNumber, bytesFieldNumber, fields }: GatheredShape) {
    const parts: Uint8Array[] = [];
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
