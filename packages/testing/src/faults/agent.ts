import type { NoParamCallback } from "node:fs";
import type { Socket } from "node:net";

// These functions run inside a node, before the server loads. `NodeAgent` copies their text into
// the node's entry file, so each may use only its parameters and Node's globals. They share small
// files with the test's process, which works on every platform and also for a frozen node.

/** Returns the number in a file, or 0 if the file is missing or is being written. */
export function readNumber(path: string): number {
  const fs = process.getBuiltinModule("node:fs");
  return fs.existsSync(path) ? Number(fs.readFileSync(path, "utf8")) : 0;
}

/** Sends each connection to another node through the proxy that only this node uses. */
export function redirectConnections(directory: string, read: typeof readNumber): void {
  const { prototype } = process.getBuiltinModule("node:net").Socket;
  const connect = Reflect.get(prototype, "connect") as (...args: unknown[]) => Socket;
  prototype.connect = function (this: Socket, ...given: unknown[]) {
    // `net.connect` passes all of its arguments in one array.
    const args: unknown[] = Array.isArray(given[0]) ? given[0] : given;
    const options = args[0] as { readonly port?: number };
    const port = read(`${directory}/route-${options.port}`);
    if (port !== 0) args[0] = { ...options, port };
    return connect.apply(this, given);
  };
}

/**
 * Delays each sync, and each write that includes one. The delay is read repeatedly, so that healing
 * also ends a pending one.
 */
export function delaySyncs(directory: string, read: typeof readNumber): void {
  const fs = process.getBuiltinModule("node:fs");
  const { openSync, writev, fdatasync, fsync } = fs;
  const syncing = new Set<number>();
  const delay = (action: () => void, startMs = performance.now()): void => {
    const leftMs = startMs + read(`${directory}/sync-ms`) - performance.now();
    if (leftMs <= 0) action();
    else setTimeout(() => delay(action, startMs), Math.min(leftMs, 50));
  };
  Object.assign(fs, {
    openSync(...args: Parameters<typeof openSync>) {
      const descriptor = openSync(...args);
      if ((Number(args[1]) & fs.constants.O_DSYNC) === 0) syncing.delete(descriptor);
      else syncing.add(descriptor);
      return descriptor;
    },
    writev(...args: Parameters<typeof writev>) {
      if (syncing.has(args[0])) delay(() => writev(...args));
      else writev(...args);
    },
    fdatasync: (descriptor: number, done: NoParamCallback) =>
      delay(() => fdatasync(descriptor, done)),
    fsync: (descriptor: number, done: NoParamCallback) => delay(() => fsync(descriptor, done)),
  });
}

/** Appends a line with the identity and size of a segment file when it is created or synced. */
export function recordSyncedSizes(directory: string): void {
  const fs = process.getBuiltinModule("node:fs");
  const { openSync, fdatasync } = fs;
  const sizes = openSync(`${directory}/synced-sizes`, "a");
  const segments = new Set<number>();
  const lineOf = (descriptor: number): string => {
    const { ino, birthtimeNs, size } = fs.fstatSync(descriptor, { bigint: true });
    return `${ino}-${birthtimeNs} ${size}\n`;
  };
  Object.assign(fs, {
    openSync(...args: Parameters<typeof openSync>) {
      const descriptor = openSync(...args);
      segments.delete(descriptor);
      if (!String(args[0]).includes(".log")) return descriptor;
      segments.add(descriptor);
      if ((Number(args[1]) & fs.constants.O_CREAT) !== 0) fs.writeSync(sizes, lineOf(descriptor));
      return descriptor;
    },
    fdatasync(descriptor: number, done: NoParamCallback) {
      const line = segments.has(descriptor) ? lineOf(descriptor) : null;
      fdatasync(descriptor, (error) => {
        if (!error && line !== null) fs.writeSync(sizes, line);
        done(error);
      });
    },
  });
}
