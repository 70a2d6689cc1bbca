import {
  ByteReader,
  ByteWriter,
  type Crc32c,
  type Endpoint,
  isValidEndpoint,
  MalformedError,
  utf8Encode,
  viewOf,
} from "@sordini/base";
import {
  type Entry,
  type EntryBody,
  type Index,
  type OfLeadership,
  type Voter,
  votersMax,
} from "@sordini/raft";

// The CRC of a stored entry covers its index, term and body, and the CRC of the previous entry. If
// the chain leads to the known last CRC, the log is exactly the one that was written, without gaps,
// stale entries or swapped entries (I13).
//
//   uint32 crc | uint32 crc of the previous entry | int64 index | int64 term | body
//   int64 leadership id, if it is known

const crcBytes = 4;

export interface StoredEntry {
  readonly entry: Entry;
  readonly crc: number;
}

export function encodeEntry(
  entry: Entry,
  options: { readonly previousCrc: number; readonly crc32c: Crc32c },
): { readonly bytes: Uint8Array; readonly crc: number } {
  const writer = new ByteWriter(64);
  writer.uint32(0).uint32(options.previousCrc).int64(entry.index).int64(entry.term);
  writeBody(writer, entry.body);
  writeTrailingLeadership(writer, entry);
  const bytes = writer.written;
  const crc = options.crc32c(bytes.subarray(crcBytes));
  viewOf(bytes).setUint32(0, crc);
  return { bytes, crc };
}

/** Throws MalformedError when the bytes are not entry `index` that follows `previousCrc`. */
export function decodeEntry(
  bytes: Uint8Array,
  expected: { readonly index: Index; readonly previousCrc: number; readonly crc32c: Crc32c },
): StoredEntry {
  const reader = new ByteReader(bytes);
  const crc = reader.uint32();
  if (crc !== expected.crc32c(bytes.subarray(crcBytes))) throw new MalformedError("wrong checksum");
  if (reader.uint32() !== expected.previousCrc) {
    throw new MalformedError("it does not link to the previous entry");
  }
  const index = reader.int64();
  if (index !== expected.index) throw new MalformedError(`it is entry ${index}`);
  const term = reader.int64();
  const body = readBody(reader);
  const leadership = readTrailingLeadership(reader);
  if (reader.remaining > 0) throw new MalformedError(`${reader.remaining} trailing bytes`);
  return { entry: { index, term, ...leadership, body }, crc };
}

/** Writes the optional last field of a stored entry or a snapshot file. */
export function writeTrailingLeadership(writer: ByteWriter, { leadershipId }: OfLeadership): void {
  if (leadershipId !== undefined) writer.int64(leadershipId);
}

/** Reads what `writeTrailingLeadership` wrote. */
export function readTrailingLeadership(reader: ByteReader): OfLeadership {
  return reader.remaining < 8 ? {} : { leadershipId: reader.int64() };
}

const bodyKinds = { noop: 0, records: 1, voters: 2 } as const;

export function writeBody(writer: ByteWriter, body: EntryBody): void {
  writer.int8(bodyKinds[body.kind]);
  if (body.kind === "records") writer.uint32(body.payload.length).raw(body.payload);
  if (body.kind === "voters") writeVoters(writer, body.voters);
}

/** Copies the payload, because an entry stays in memory for days, and its message must not. */
export function readBody(reader: ByteReader): EntryBody {
  const kind = reader.int8();
  if (kind === bodyKinds.noop) return { kind: "noop" };
  if (kind === bodyKinds.records) {
    return { kind: "records", payload: new Uint8Array(reader.view(reader.uint32())) };
  }
  if (kind === bodyKinds.voters) return { kind: "voters", voters: readVoters(reader) };
  throw new MalformedError(`unknown kind of entry: ${kind}`);
}

/**
 * Writes a voter set for an entry, a snapshot file or a snapshot chunk.
 *
 *   int16 count | (voter | int8 hasEndpoint | endpoint if it has one)...
 */
export function writeVoters(writer: ByteWriter, voters: readonly Voter[]): void {
  writer.int16(voters.length);
  for (const voter of voters) {
    writeVoter(writer, voter);
    writer.int8(voter.endpoint === undefined ? 0 : 1);
    if (voter.endpoint !== undefined) writeEndpoint(writer, voter.endpoint);
  }
}

/** Reads what `writeVoters` wrote. Throws MalformedError. */
export function readVoters(reader: ByteReader): readonly Voter[] {
  const count = reader.int16();
  if (count < 1 || count > votersMax) throw new MalformedError(`${count} voters`);
  return Array.from({ length: count }, () => {
    const voter = readVoter(reader);
    const hasEndpoint = reader.int8() !== 0;
    return hasEndpoint ? { ...voter, endpoint: readEndpoint(reader) } : voter;
  });
}

/** Writes the host as text, followed by the port as an int32. */
export function writeEndpoint(writer: ByteWriter, { host, port }: Endpoint): void {
  writeText(writer, host);
  writer.int32(port);
}

/** Reads what `writeEndpoint` writes. Throws MalformedError for an invalid host or port. */
export function readEndpoint(reader: ByteReader): Endpoint {
  const endpoint = { host: readText(reader), port: reader.int32() };
  if (!isValidEndpoint(endpoint)) throw new MalformedError("a voter's endpoint is not host:port");
  return endpoint;
}

/** Writes the voter's identity, without its endpoint. */
export function writeVoter(writer: ByteWriter, { nodeId, directoryId }: Voter): void {
  writer.int32(nodeId);
  writeText(writer, directoryId ?? "");
}

export function readVoter(reader: ByteReader): Voter {
  const nodeId = reader.int32();
  const directoryId = readText(reader);
  return { nodeId, directoryId: directoryId === "" ? null : directoryId };
}

export function writeText(writer: ByteWriter, text: string): void {
  const bytes = utf8Encode(text);
  writer.int16(bytes.length).raw(bytes);
}

export function readText(reader: ByteReader): string {
  return reader.string(reader.int16());
}
