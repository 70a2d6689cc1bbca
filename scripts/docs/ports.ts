// Tests replace the ports in the documentation, because a real cluster may be using them.

import { randomInt } from "node:crypto";
import { createServer } from "node:net";
import { type Cluster, startCluster } from "@sordini/testing";

/**
 * The client ports come first, starting with those of `sordini dev`. The controller, replication
 * and Compose ports follow, then those of HTTP, Prometheus and Grafana, those of the systems in
 * the integration pages, the HTTP ports of Compose, and last those of the wallet.
 */
const documented = [
  9092, 9093, 9094, 9095, 9096, 9097, 9192, 9193, 9194, 9195, 9196, 9292, 9293, 9294, 9295, 9296,
  9297, 29092, 29093, 29094, 8080, 8081, 8082, 9090, 3000, 19092, 19093, 8083, 5432, 8000, 28080,
  28081, 28082, 8001, 8002,
];

/** This is below the ephemeral range, so the kernel cannot reuse a port while its node restarts. */
const range = { from: 10_000, to: 29_000 };

let nextPort = randomInt(range.from, (range.from + range.to) / 2);

/** Finds one consecutive free port for each documented port, and returns the first. */
export async function findPorts(): Promise<number> {
  while (nextPort < range.to) {
    const first = nextPort;
    nextPort += documented.length;
    const free = await Promise.all(documented.map((_, index) => isFree(first + index)));
    if (free.every(Boolean)) return first;
  }
  throw new Error(`no ${documented.length} consecutive ports are free below ${range.to}`);
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().once("error", () => resolve(false));
    server.listen(port, "127.0.0.1", () => server.close(() => resolve(true)));
  });
}

/** Starts the cluster of the pages that assume that `sordini dev` is running. */
export function startSharedCluster(first: number): Promise<Cluster> {
  return startCluster({ brokers: 3, port: first, http: { port: httpPortOf(first) } });
}

function httpPortOf(first: number): number {
  return first + documented.indexOf(8080);
}

/** Replaces the documented ports in `text` with consecutive ports that start at `first`. */
export function withPorts(text: string, first: number): string {
  return text
    .replaceAll(/(?<=127\.0\.0\.1:|localhost:|--port[ =]|\b(?:PG)?PORT=)\d+/g, (port) => {
      const index = documented.indexOf(Number(port));
      if (index < 0) throw new Error(`port ${port} is not listed in scripts/docs/ports.ts`);
      return String(first + index);
    })
    .replaceAll(/^(npx )?sordini dev\b/gm, `$& --port ${first} --http-port ${httpPortOf(first)}`);
}
