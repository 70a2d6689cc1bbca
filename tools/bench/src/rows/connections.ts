import { connect, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { withCluster } from "../bench-cluster.ts";
import { rssMbOf } from "../processes.ts";
import { type Benchmark, type Metrics, type Target, noMetrics } from "../row.ts";

const warmUpCount = 1_000;
/** With the warm-up, this fits the per-address connection limit if `ulimit -n` is 20,000. */
const idleCount = 4_000;
const connectionsPerSecond = 500;
const churnSeconds = 60;
const concurrentConnectsMax = 100;
const settleMs = 4_000;

export const connectionsBenchmarks: readonly Benchmark[] = [
  { name: "idle connections", run: measureIdle },
  { name: "connection churn", run: measureChurn },
];

/** Measures the memory of a Kafka connection that sends ApiVersions and then stays idle. */
function measureIdle(scale: number): Promise<Metrics> {
  return withNode(async ({ port, rssMb }) => {
    const clients: Socket[] = [];
    const open = async (count: number): Promise<void> => {
      for (const end = clients.length + count; clients.length < end;) {
        const chunkSize = Math.min(concurrentConnectsMax, end - clients.length);
        clients.push(
          ...(await Promise.all(Array.from({ length: chunkSize }, () => openConnection(port)))),
        );
      }
      await sleep(settleMs);
    };
    await open(warmUpCount);
    const before = rssMb();
    const count = Math.ceil(idleCount * scale);
    await open(count);
    const target = {
      what: "memory per idle connection",
      limit: 16,
      ...kibibytesEach(rssMb() - before, count),
    };
    const isAnyClosed = clients.some(({ destroyed }) => destroyed);
    for (const client of clients) client.destroy();
    if (isAnyClosed) throw new Error("The broker closed idle connections; raise `ulimit -n`");
    return target;
  });
}

/** Measures the memory that closed connections leave behind, after the heap's initial growth. */
function measureChurn(scale: number): Promise<Metrics> {
  return withNode(async ({ port, rssMb }) => {
    const count = Math.ceil((connectionsPerSecond * churnSeconds * scale) / 2);
    await churn(port, count);
    const before = rssMb();
    await churn(port, count);
    const what = "memory left per closed connection";
    return { what, limit: 0.5, ...kibibytesEach(Math.max(0, rssMb() - before), count) };
  });
}

async function churn(port: number, count: number): Promise<void> {
  const chunkSize = concurrentConnectsMax / 2;
  const startMs = performance.now();
  for (let opened = 0; opened < count; opened += chunkSize) {
    const clients = await Promise.all(
      Array.from({ length: chunkSize }, () => openConnection(port)),
    );
    // A reset avoids TIME_WAIT, which would use up the local ports within a minute.
    for (const client of clients) client.resetAndDestroy();
    const dueMs = startMs + ((opened + chunkSize) * 1_000) / connectionsPerSecond;
    await sleep(Math.max(0, dueMs - performance.now()));
  }
  await sleep(settleMs);
}

interface MeasuredNode {
  readonly port: number;
  readonly rssMb: () => number;
}

async function withNode(measure: (node: MeasuredNode) => Promise<Target>): Promise<Metrics> {
  return withCluster(
    async ({ cluster, pids: [pid = 0] }) => {
      if (rssMbOf(pid) === null) return noMetrics;
      const port = Number(cluster.bootstrap.split(":")[1]);
      const target = await measure({ port, rssMb: () => rssMbOf(pid) ?? 0 });
      return { ...noMetrics, targets: [target] };
    },
    { brokers: 1 },
  );
}

function kibibytesEach(mb: number, count: number): Pick<Target, "measured" | "unit"> {
  return { measured: Math.round((mb * 1e7) / 1024 / count) / 10, unit: "KiB" };
}

/** An ApiVersions v0 request with an empty client id. */
const apiVersionsRequest = Buffer.from("0000000a00120000000000010000", "hex");

/** Opens a connection and waits for the response to its first request. */
function openConnection(port: number): Promise<Socket> {
  const socket = connect({ host: "127.0.0.1", port });
  return new Promise((resolve, reject) => {
    socket.on("error", reject);
    socket.on("data", () => resolve(socket));
    socket.write(apiVersionsRequest);
  });
}
