import { ByteReader, ByteWriter, type Epoch } from "@sordini/base";
import { FileError, readWhole, withFile } from "../ports/files.ts";
import type { StoragePorts } from "../ports/storage-ports.ts";
import { BlockIndex } from "./block-index.ts";

/** The content of a segment's `.index` file. */
export interface IndexFile {
  /** See `SegmentState.identity`. */
  readonly identity: number;
  /** The leader epoch of the last indexed batch. */
  readonly epoch: Epoch;
  readonly parts: readonly BlockIndex[];
}

type Ports = Pick<StoragePorts, "files" | "crc32c">;

const magic = 0x53_52_49_32;
const headerBytes = 16;

/**
 * Writes the file, which ends with a CRC and is therefore not synced. Rejects with FileError.
 *
 * An existing file is overwritten in place. Emptying it first took 2 ms on ext4, which added 20 s
 * to a shutdown with 10,000 logs.
 */
export async function writeIndexFile(
  ports: Ports,
  path: string,
  content: IndexFile,
): Promise<void> {
  const writer = new ByteWriter(256).uint32(magic).int64(content.identity).int32(content.epoch);
  for (const part of content.parts) part.encode(writer);
  writer.uint32(ports.crc32c(writer.written));
  try {
    await withFile(ports.files, { path, mode: "write" }, async (file) => {
      await file.write([writer.written], 0);
      await file.truncate(writer.length);
    });
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    // The file may not exist yet, or may have a bad sector.
    await withFile(ports.files, { path, mode: "replace" }, async (file) => {
      await file.write([writer.written], 0);
    });
  }
}

/** Returns null if the file is missing, unreadable, corrupt or of another format (I45). */
export async function readIndexFile(
  { files, crc32c }: Ports,
  path: string,
  intervalBytes: number,
): Promise<IndexFile | null> {
  const bytes = await readWhole(files, path).catch((error: unknown) => {
    if (error instanceof FileError) return new Uint8Array(0);
    throw error;
  });
  const body = bytes.subarray(0, -4);
  if (body.length < headerBytes) return null;
  if (new ByteReader(bytes, body.length).uint32() !== crc32c(body)) return null;
  const reader = new ByteReader(body);
  if (reader.uint32() !== magic) return null;
  const [identity, epoch] = [reader.int64(), reader.int32()];
  const parts: BlockIndex[] = [];
  while (reader.remaining > 0) parts.push(BlockIndex.decode(reader, intervalBytes));
  return { identity, epoch, parts };
}
