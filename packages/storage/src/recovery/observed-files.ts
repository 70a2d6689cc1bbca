import type { File, Files } from "../ports/files.ts";

/** Returns a view of `files` that calls `onCompleted` after each successful disk operation. */
export function observedFiles(files: Files, onCompleted: () => void): Files {
  const observe = async <T>(operation: T | Promise<T>): Promise<T> => {
    const result = await operation;
    onCompleted();
    return result;
  };
  const observedFile = (file: File): File => ({
    write: (buffers, position) => observe(file.write(buffers, position)),
    writeUncached: (buffers, position) => observe(file.writeUncached(buffers, position)),
    writeDurably: (buffers, position) => observe(file.writeDurably(buffers, position)),
    read: (range) => observe(file.read(range)),
    sync: () => observe(file.sync()),
    truncate: (sizeBytes) => observe(file.truncate(sizeBytes)),
    close: () => file.close(),
  });
  return {
    open: async (path, mode) => observedFile(await observe(files.open(path, mode))),
    list: (directory) => observe(files.list(directory)),
    makeDirectory: (path) => observe(files.makeDirectory(path)),
    rename: (paths) => observe(files.rename(paths)),
    remove: (path) => observe(files.remove(path)),
    freeBytes: (directory) => files.freeBytes(directory),
    totalBytes: (directory) => files.totalBytes(directory),
    reservedBytes: (directory) => files.reservedBytes(directory),
    syncDirectory: (directory) => observe(files.syncDirectory(directory)),
    lock: (directory) => files.lock(directory),
  };
}
