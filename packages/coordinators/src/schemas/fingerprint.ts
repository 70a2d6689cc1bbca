import { hyphenatedUuid, utf8Encode, viewOf } from "@sordini/base";
import type { Schema, SchemaReference } from "@sordini/model/schemas";
import { isSameMetadata } from "./metadata.ts";

/**
 * Returns a UUID that depends only on the schema's content. It is the guid of every schema that
 * this registry stores. MD5 has collisions, so `isSameSchema` decides equality.
 */
export function fingerprintOf(schema: Schema): string {
  return hyphenatedUuid(md5(utf8Encode(headOf(schema) + schema.schema)));
}

export function isSameSchema(a: Schema, b: Schema): boolean {
  return (
    a.schema === b.schema &&
    a.schemaType === b.schemaType &&
    a.references.length === b.references.length &&
    a.references.every((each, i) => isSameReference(each, b.references[i])) &&
    isSameMetadata(a.metadata, b.metadata)
  );
}

/** Returns a test for the schemas that have these references, in any order. */
export function referenceMatcher(wanted: readonly SchemaReference[]): (schema: Schema) => boolean {
  const byName = new Map(wanted.map((reference) => [reference.name, reference]));
  return ({ references }) =>
    references.length === wanted.length &&
    references.every((each) => isSameReference(each, byName.get(each.name)));
}

function isSameReference(a: SchemaReference, b: SchemaReference | undefined): boolean {
  return a.version === b?.version && a.subject === b.subject && a.name === b.name;
}

/** Returns only the fields that make up a schema's identity. */
export function contentOf({ schemaType, schema, references, metadata }: Schema): Schema {
  return { schemaType, schema, references, ...(metadata && { metadata }) };
}

function headOf({ schemaType, references, metadata }: Schema): string {
  return JSON.stringify([schemaType, ...references.map(fieldsOf), ...(metadata ? [metadata] : [])]);
}

function fieldsOf({ name, subject, version }: SchemaReference): unknown[] {
  return [name, subject, version];
}

const blockBytes = 64;
const rotations = [7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21];
const sines = Int32Array.from({ length: 64 }, (_, i) => Math.abs(Math.sin(i + 1)) * 2 ** 32);

/** Computes MD5 (RFC 1321). Replay is pure, so it cannot use Node's implementation. */
function md5(message: Uint8Array): Uint8Array {
  const padded = new Uint8Array(Math.ceil((message.length + 9) / blockBytes) * blockBytes);
  padded.set(message);
  padded[message.length] = 0x80;
  const input = viewOf(padded);
  input.setBigUint64(padded.length - 8, BigInt(message.length) * 8n, true);
  const digest = new Uint8Array(16);
  const state = viewOf(digest);
  for (const [i, word] of [0x67452301, 0xefcdab89, 0x98badcfe, 0x10325476].entries()) {
    state.setUint32(4 * i, word, true);
  }
  for (let start = 0; start < padded.length; start += blockBytes) addBlock(state, input, start);
  return digest;
}

function addBlock(state: DataView, input: DataView, start: number): void {
  let a = state.getInt32(0, true);
  let b = state.getInt32(4, true);
  let c = state.getInt32(8, true);
  let d = state.getInt32(12, true);
  for (let step = 0; step < 64; step++) {
    const round = step >> 4;
    let mixed: number;
    let word: number;
    if (round === 0) {
      mixed = (b & c) | (~b & d);
      word = step;
    } else if (round === 1) {
      mixed = (d & b) | (~d & c);
      word = 5 * step + 1;
    } else if (round === 2) {
      mixed = b ^ c ^ d;
      word = 3 * step + 5;
    } else {
      mixed = c ^ (b | ~d);
      word = 7 * step;
    }
    const added = input.getInt32(start + 4 * (word % 16), true) + (sines[step] as number);
    const sum = (a + mixed + added) | 0;
    const rotation = rotations[4 * round + (step % 4)] as number;
    a = d;
    d = c;
    c = b;
    b = (b + ((sum << rotation) | (sum >>> (32 - rotation)))) | 0;
  }
  for (const [i, word] of [a, b, c, d].entries()) {
    state.setInt32(4 * i, state.getInt32(4 * i, true) + word, true);
  }
}
