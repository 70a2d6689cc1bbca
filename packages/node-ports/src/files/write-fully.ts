import fs from "node:fs";
import { totalBytesOf } from "@sordini/base";

/** Writes all `buffers` on the thread pool. Rejects with the system's error. */
export function writeFully(
  descriptor: number,
  buffers: readonly Uint8Array[],
  position: number,
): Promise<void> {
  return new Promise((resolve, reject) => {
    fs.writev(descriptor, buffers, position, (error, writtenBytes) => {
      if (error !== null) return reject(error);
      if (writtenBytes === totalBytesOf(buffers)) return resolve();
      const rest = sliceOf(buffers, { start: writtenBytes, end: Infinity });
      resolve(writeFully(descriptor, rest, position + writtenBytes));
    });
  });
}

/** Returns views of a range of the bytes that `buffers` hold together. None of them is empty. */
export function sliceOf(
  buffers: readonly Uint8Array[],
  { start, end }: { readonly start: number; readonly end: number },
): Uint8Array[] {
  const views: Uint8Array[] = [];
  let position = 0;
  for (const buffer of buffers) {
    const from = Math.max(start - position, 0);
    const to = Math.min(end - position, buffer.length);
    if (from < to) views.push(buffer.subarray(from, to));
    position += buffer.length;
  }
  return views;
}
