import fs, { type FileHandle } from "node:fs/promises";
import { totalBytesOf } from "@sordini/base";
import { supports } from "@sordini/platform";

/** Writes the parts at the file's position. Rejects if only some of their bytes were written. */
export async function writeAll(file: FileHandle, parts: readonly Uint8Array[]): Promise<void> {
  const sizeBytes = totalBytesOf(parts);
  const { bytesWritten } = await file.writev(parts.filter((part) => part.length > 0));
  if (bytesWritten < sizeBytes) {
    throw new Error(`only ${bytesWritten} of ${sizeBytes} bytes were written. Is the disk full?`);
  }
}

/** Makes the names in a directory durable, if the operating system has a way to do so. */
export async function syncDirectory(path: string): Promise<void> {
  if (!supports.directorySync) return;
  await using handle = await fs.open(path, "r");
  await handle.sync();
}

/** Resolves to null if the call fails with one of the codes. */
export async function unless<T>(codes: readonly string[], call: Promise<T>): Promise<T | null> {
  try {
    return await call;
  } catch (error) {
    if (hasCode(error, codes)) return null;
    throw error;
  }
}

/** Returns whether a system call has failed with one of the codes. */
export function hasCode(error: unknown, codes: readonly string[]): boolean {
  return codes.includes((error as NodeJS.ErrnoException).code ?? "");
}
