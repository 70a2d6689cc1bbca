import { readdirSync, readFileSync, readlinkSync } from "node:fs";

// Finds the process at the other end of a local connection. On Linux, /proc/net/tcp gives the
// socket's inode, and /proc/PID/fd lists the sockets of a process.
//
// The proxy needs this because a broker advertises the same address to all its peers, and blocking
// the link between two nodes must not affect a third. A separate address per source would work only
// for controllers.
//
// The calls are synchronous, because hundreds of round trips through the thread pool would delay
// each connection on a busy machine.

const stateEstablished = "01";

export interface ConnectionPorts {
  /** The port of the socket whose owner is being looked up. */
  readonly localPort: number;
  readonly remotePort: number;
}

/**
 * Returns the process among `processIds` that owns the socket of an IPv4 loopback connection.
 * Returns undefined if none does, or if the connection has closed.
 */
export function socketOwner(
  ports: ConnectionPorts,
  processIds: Iterable<number>,
): number | undefined {
  const inode = socketInode(readFileSync("/proc/net/tcp", "latin1"), ports);
  if (inode === undefined) return undefined;
  for (const processId of processIds) {
    if (holdsSocket(processId, inode)) return processId;
  }
  return undefined;
}

/** Returns the processes that this process's main thread has spawned and not yet reaped. */
export function childProcessIds(): number[] {
  const text = readFileSync(`/proc/self/task/${process.pid}/children`, "latin1");
  return (text.match(/\d+/g) ?? []).map(Number);
}

/** Returns the inode of an established connection, given the text of /proc/net/tcp. */
export function socketInode(table: string, ports: ConnectionPorts): string | undefined {
  const local = `:${hexPort(ports.localPort)}`;
  const remote = `:${hexPort(ports.remotePort)}`;
  for (const line of table.split("\n").slice(1)) {
    const fields = line.trim().split(/\s+/);
    const [, from, to, state] = fields;
    if (state !== stateEstablished) continue;
    if (from?.endsWith(local) === true && to?.endsWith(remote) === true) return fields[9];
  }
  return undefined;
}

function hexPort(port: number): string {
  return port.toString(16).toUpperCase().padStart(4, "0");
}

function holdsSocket(processId: number, inode: string): boolean {
  const directory = `/proc/${processId}/fd`;
  try {
    const target = `socket:[${inode}]`;
    return readdirSync(directory).some((name) => linkTarget(`${directory}/${name}`) === target);
  } catch {
    return false; // The process has exited, so it has no sockets.
  }
}

/** Returns the target of a symbolic link, or an empty string if the file has been closed. */
function linkTarget(path: string): string {
  try {
    return readlinkSync(path);
  } catch {
    return "";
  }
}
