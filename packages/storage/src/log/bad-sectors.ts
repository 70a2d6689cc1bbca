import { joinBytes } from "@sordini/base";
import { FileError } from "../ports/files.ts";
import type { ScannedFile } from "./batch-scan.ts";

/** The page cache reads whole pages, so a bad sector makes this many bytes unreadable. */
export const pageBytes = 4096;

/** Returns true if a read has met a bad sector or a deleted file. Another copy must replace it. */
export function isUnreadable(error: unknown): error is FileError {
  return error instanceof FileError && (error.code === "EIO" || error.code === "ENOENT");
}

/** Reads a range one page at a time, up to the first unreadable page, whose error it returns. */
export async function readUntilError(
  file: ScannedFile,
  range: { readonly position: number; readonly length: number },
): Promise<{ readonly bytes: Uint8Array; readonly error: FileError | null }> {
  const pages: Uint8Array[] = [];
  const end = range.position + range.length;
  for (let { position } = range; position < end;) {
    const length = Math.min(pageBytes - (position % pageBytes), end - position);
    try {
      pages.push(await file.read({ position, length }));
    } catch (error) {
      if (!isUnreadable(error)) throw error;
      return { bytes: joinBytes(pages), error };
    }
    position += length;
  }
  return { bytes: joinBytes(pages), error: null };
}

/** Reads a range with zeros in place of its unreadable pages, so that later bytes are not lost. */
export async function readAroundErrors(
  file: ScannedFile,
  range: { readonly position: number; readonly length: number },
): Promise<Uint8Array> {
  try {
    return await file.read(range);
  } catch (error) {
    if (!isUnreadable(error)) throw error;
  }
  const result = new Uint8Array(range.length);
  const end = range.position + range.length;
  for (let { position } = range; position < end;) {
    const { bytes } = await readUntilError(file, { position, length: end - position });
    result.set(bytes, position - range.position);
    position += bytes.length;
    position += pageBytes - (position % pageBytes);
  }
  return result;
}
