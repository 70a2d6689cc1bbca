import {
  assert,
  ByteReader,
  ByteWriter,
  type Crc32c,
  type DirectoryId,
  MalformedError,
  type Uuid,
  viewOf,
} from "@sordini/base";
import type { HardState, Index, LogId, Peer, Term } from "@sordini/raft";
import { FileError } from "@sordini/storage";
import { slotBytesMax } from "../limits.ts";
import { readText, readVoter, writeText, writeVoter } from "./entry-codec.ts";

/** A position in the stored log, with the CRC that the next entry must link to. */
export interface ChainLink extends LogId {
  readonly crc: number;
}

/**
 * The vote and the extent of the log after one synced write. The state is written twice: first to
 * the key-value store, in the same atomic batch as the entries, and then to one of two slot files.
 * Acknowledgements and votes are sent only after both writes. A store that is older than the newest
 * slot has therefore lost data, while a slot that is older than the store only indicates a crash in
 * between.
 */
export interface StoreState {
  /** Incremented on each write. */
  readonly generation: number;
  readonly clusterId: Uuid;
  readonly directoryId: DirectoryId;
  readonly hardState: HardState;
  /** The log starts after this position, which is that of a verified snapshot or index 0. */
  readonly base: ChainLink;
  /** The last synced entry; the base when there is none. */
  readonly last: ChainLink;
  /** A lower bound of the commit index. It only classifies quarantined entries (I80). */
  readonly commit: Index;
  /**
   * Set after corruption to the position up to which entries may have been lost. The node does not
   * vote until it has applied up to this index, or an entry of a later term (I13).
   */
  readonly unverifiedUpTo: LogId | null;
  /** True if a later vote may have been lost, so this directory must never vote again (I1). */
  readonly voteLost: boolean;
  /** True until the key-value store has been created. The node sends nothing before that. */
  readonly formatting: boolean;
}

const magic = 0x534f5256; // "SORV"
/** Versions 1 and 2 were written by development versions, whose metadata log is incompatible. */
const version = 3;
const crcBytes = 4;
const flag = { voteLost: 1, formatting: 2, unverified: 4, voted: 8 } as const;

export function encodeState(state: StoreState, crc32c: Crc32c): Uint8Array {
  const { hardState, unverifiedUpTo } = state;
  const writer = new ByteWriter(slotBytesMax);
  writer.uint32(0).int16(0).uint32(magic).int16(version).int64(state.generation);
  writeText(writer, state.clusterId);
  writeText(writer, state.directoryId);
  writer.int8(
    (state.voteLost ? flag.voteLost : 0) |
      (state.formatting ? flag.formatting : 0) |
      (unverifiedUpTo === null ? 0 : flag.unverified) |
      (hardState.vote === null ? 0 : flag.voted),
  );
  writer.int64(hardState.term);
  if (hardState.vote !== null) writeVoter(writer, hardState.vote);
  writeLink(writer, state.base);
  writeLink(writer, state.last);
  if (unverifiedUpTo !== null) writer.int64(unverifiedUpTo.index).int64(unverifiedUpTo.term);
  writer.int64(state.commit);
  const bytes = writer.written;
  assert(bytes.length <= slotBytesMax, `a slot of ${bytes.length} bytes can be torn`);
  const view = viewOf(bytes);
  view.setInt16(crcBytes, bytes.length);
  view.setUint32(0, crc32c(bytes.subarray(crcBytes)));
  return bytes;
}

/**
 * Decodes a state and ignores any padding after it. Throws MalformedError if it is corrupt. An
 * intact state of another format version throws FileError, so that it is never repaired.
 */
export function decodeState(bytes: Uint8Array, crc32c: Crc32c): StoreState {
  const reader = new ByteReader(bytes);
  const crc = reader.uint32();
  const length = reader.int16();
  if (length < 0 || length > bytes.length) throw new MalformedError("the state is truncated");
  if (crc !== crc32c(bytes.subarray(crcBytes, length))) throw new MalformedError("wrong checksum");
  if (reader.uint32() !== magic) throw new MalformedError("not a Raft state");
  const found = reader.int16();
  if (found !== version) {
    throw new FileError(
      "OTHER",
      `The Raft state has format version ${found}, but this version of Sordini reads only ` +
        `${version}. Start the version of Sordini that wrote it, or use an empty directory.`,
    );
  }
  const generation = reader.int64();
  const clusterId = readText(reader);
  const directoryId = readText(reader);
  const flags = reader.int8();
  const term = reader.int64();
  const vote = flags & flag.voted ? readPeer(reader) : null;
  const base = readLink(reader);
  const last = readLink(reader);
  const unverifiedUpTo =
    flags & flag.unverified ? { index: reader.int64(), term: reader.int64() } : null;
  const commit = reader.int64();
  return {
    generation,
    clusterId,
    directoryId,
    hardState: { term, vote },
    base,
    last,
    commit,
    unverifiedUpTo,
    voteLost: (flags & flag.voteLost) !== 0,
    formatting: (flags & flag.formatting) !== 0,
  };
}

function writeLink(writer: ByteWriter, { index, term, crc }: ChainLink): void {
  writer.int64(index).int64(term).uint32(crc);
}

function readLink(reader: ByteReader): ChainLink {
  const index: Index = reader.int64();
  const term: Term = reader.int64();
  return { index, term, crc: reader.uint32() };
}

function readPeer(reader: ByteReader): Peer {
  const { nodeId, directoryId } = readVoter(reader);
  if (directoryId === null) throw new MalformedError("a vote without a directory id");
  return { nodeId, directoryId };
}
