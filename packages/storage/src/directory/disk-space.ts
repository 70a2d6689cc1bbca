import { FileError, type Files } from "../ports/files.ts";
import type { DiskSpace } from "../directory-types.ts";

/** Returns the size of the file system that holds `directory`, or null if it reports an error. */
export async function diskSpaceOf(files: Files, directory: string): Promise<DiskSpace | null> {
  try {
    const totalBytes = await files.totalBytes(directory);
    const usableBytes = await files.freeBytes(directory);
    return { totalBytes, usableBytes, reservedBytes: await files.reservedBytes(directory) };
  } catch (error) {
    if (error instanceof FileError) return null;
    throw error;
  }
}
