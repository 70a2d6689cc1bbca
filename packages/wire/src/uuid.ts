import { assert, type ByteReader, isUuid, type Uuid } from "@sordini/base";

const digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
const valueOfCode = new Uint8Array(128);
for (let i = 0; i < digits.length; i++) valueOfCode[digits.charCodeAt(i)] = i;

/** A reusable buffer. Concatenating characters would leave V8 with a rope of many small strings. */
const codes = Array.from({ length: 22 }, () => 0);

/** Converts 16 bytes to Kafka's text form of a UUID, which is base64url without padding. */
function uuidOfBytes(bytes: Uint8Array): Uuid {
  for (let i = 0; i < codes.length; i++) {
    const bit = 6 * i;
    const pair = (at(bytes, bit >>> 3) << 8) | at(bytes, (bit >>> 3) + 1);
    codes[i] = digits.charCodeAt((pair >>> (10 - (bit & 7))) & 63);
  }
  return String.fromCharCode(...codes);
}

/** The UUID that was read or written last. Consecutive messages usually name the same topic. */
const latest = { uuid: uuidOfBytes(new Uint8Array(16)), bytes: new Uint8Array(16) };

/** Reads 16 bytes as a UUID. Throws MalformedError if fewer remain. */
export function readUuid(reader: ByteReader): Uuid {
  const { bytes, position } = reader;
  reader.skip(16);
  for (let i = 0; i < 16; i++) {
    if (bytes[position + i] === latest.bytes[i]) continue;
    latest.bytes.set(bytes.subarray(position, position + 16));
    latest.uuid = uuidOfBytes(latest.bytes);
    break;
  }
  return latest.uuid;
}

/** Returns the 16 bytes of `uuid`. They are valid until the next UUID is read or written. */
export function bytesOfUuid(uuid: Uuid): Uint8Array {
  if (uuid !== latest.uuid) {
    parseUuid(uuid, latest.bytes);
    latest.uuid = uuid;
  }
  return latest.bytes;
}

function parseUuid(uuid: Uuid, into: Uint8Array): void {
  assert(isUuid(uuid), () => `not a uuid: ${uuid}`);
  for (let i = 0, from = 0; i < 16; i += 3, from += 4) {
    const word =
      (digit(uuid, from) << 18) |
      (digit(uuid, from + 1) << 12) |
      (digit(uuid, from + 2) << 6) |
      digit(uuid, from + 3);
    into[i] = word >>> 16;
    if (i === 15) break;
    into[i + 1] = word >>> 8;
    into[i + 2] = word;
  }
}

function at(bytes: Uint8Array, index: number): number {
  return bytes[index] ?? 0;
}

function digit(uuid: Uuid, index: number): number {
  return valueOfCode[uuid.charCodeAt(index)] ?? 0;
}
