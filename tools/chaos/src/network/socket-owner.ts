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
/** The kernel does not reuse a pair of ports within this time. */
const tableAgeMsMax = 1000;

export interface ConnectionPorts {
  /** The port of the socket whose owner is being looked up. */
  readonly localPort: number;
  readonly remotePort: number;
}

/**
 * Finds the owners of sockets. After a restart, hundreds of connections wait to be accepted, so one
 * reading of /proc serves all connections that it lists.
 */
export class SocketOwners {
  #table = "";
  #readAtMs = 0;
  /** The targets of each process's descriptors, which are read after the table. */
  readonly #files = new Map<number, ReadonlySet<string>>();

  /**
   * Returns the process among `processIds` that owns the socket of an IPv4 loopback connection.
   * Returns undefined if none does, or if the connection had closed.
   */
  find(ports: ConnectionPorts, processIds: readonly number[]): number | undefined {
    const isRecent = performance.now() - this.#readAtMs < tableAgeMsMax;
    const known = isRecent ? socketInode(this.#table, ports) : undefined;
    const inode = known ?? socketInode(this.#readTable(), ports);
    if (inode === undefined) return undefined;
    return processIds.find((processId) =>
      this.#files.getOrInsertComputed(processId, filesOf).has(`socket:[${inode}]`),
    );
  }

  #readTable(): string {
    this.#table = readFileSync("/proc/net/tcp", "latin1");
    this.#readAtMs = performance.now();
    this.#files.clear();
    return this.#table;
  }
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
    if (!line.includes(local)) continue;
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

function filesOf(processId: number): ReadonlySet<string> {
  const directory = `/proc/${processId}/fd`;
  try {
    return new Set(readdirSync(directory).map((name) => linkTarget(`${directory}/${name}`)));
  } catch {
    return new Set(); // The process has exited, so it has no sockets.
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
