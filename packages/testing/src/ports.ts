import { randomInt } from "node:crypto";
import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";
import { createServer } from "node:net";

const host = "127.0.0.1";
/**
 * These ports are below the default ephemeral ranges of Linux, macOS and Windows. The kernel can
 * give an ephemeral port to another socket before a node listens on it, or while the node is down.
 */
const range = { start: 10_000, end: 19_000 };
const attemptsMax = 1_000;
const reservationsMax = 256;
/** A UDP socket reserves the TCP port with the same number, but a node can still use it. */
const reservations: Socket[] = [];

/**
 * Returns `count` distinct TCP ports that are free on 127.0.0.1. Port 0 does not work for a
 * cluster, because voters must know each other's ports before any of them listens.
 *
 * The ports are not ephemeral, and calls in all processes avoid the last 256 ports that this
 * process has received, so a node can restart on them. Rejects if it finds too few free ports.
 */
export async function freePorts(count: number): Promise<number[]> {
  const ports = new Set<number>();
  while (ports.size < count) ports.add(await reservePort());
  return [...ports];
}

async function reservePort(): Promise<number> {
  for (let attempt = 1; ; attempt++) {
    const port = randomInt(range.start, range.end);
    const reservation = createSocket("udp4").unref();
    try {
      await once(reservation.bind({ port, address: host, exclusive: true }), "listening");
      await checkFree(port);
      reservations.push(reservation);
      if (reservations.length > reservationsMax) reservations.shift()?.close();
      return port;
    } catch (cause) {
      reservation.close();
      if (attempt < attemptsMax) continue;
      throw new Error(`Found no free port from ${range.start} to ${range.end - 1}`, { cause });
    }
  }
}

async function checkFree(port: number): Promise<void> {
  const server = createServer((socket) => socket.destroy());
  await once(server.listen({ port, host, exclusive: true }), "listening");
  await once(server.close(), "close");
}
