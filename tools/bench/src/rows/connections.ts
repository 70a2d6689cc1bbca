import { connect, type Socket } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { withCluster } from "../bench-cluster.ts";
import { rssMbOf } from "../processes.ts";
import { type Benchmark, type Figures, type Floor, noFigures } from "../row.ts";

const warmUpCount = 1_000;
/** With those before, no more than one address may have where 20,000 files may be open. */
const idleCount = 4_000;
const visitsPerSecond = 500;
const visitSeconds = 60;
const atOnceMax = 100;
const settleMs = 4_000;

export const connectionsBenchmarks: readonly Benchmark[] = [
  { name: "idle connections", run: measureIdle },
  { name: "connections that come and go", run: measureVisits },
];

/** What a client of Kafka's costs a node that has asked for the versions, and then nothing. */
function measureIdle(scale: number): Promise<Figures> {
  return withNode(async ({ port, rssMb }) => {
    const clients: Socket[] = [];
    const open = async (count: number): Promise<void> => {
      for (const end = clients.length + count; clients.length < end; ) {
        const few = Math.min(atOnceMax, end - clients.length);
        clients.push(...(await Promise.all(Array.from({ length: few }, () => greet(port)))));
      }
      await sleep(settleMs);
    };
    await open(warmUpCount);
    const before = rssMb();
    const count = Math.ceil(idleCount * scale);
    await open(count);
    const floor = {
      what: "an idle connection",
      limit: 16,
      ...kibibytesEach(rssMb() - before, count),
    };
    const isAnyGone = clients.some(({ destroyed }) => destroyed);
    for (const client of clients) client.destroy();
    if (isAnyGone) throw new Error("idle connections had to make room: raise `ulimit -n`");
    return floor;
  });
}

/** What is left of them: the second half of the time tells, since a heap grows at first. */
function measureVisits(scale: number): Promise<Figures> {
  return withNode(async ({ port, rssMb }) => {
    const count = Math.ceil((visitsPerSecond * visitSeconds * scale) / 2);
    await receiveVisits(port, count);
    const before = rssMb();
    await receiveVisits(port, count);
    const what = "left of a connection that is closed";
    return { what, limit: 0.5, ...kibibytesEach(Math.max(0, rssMb() - before), count) };
  });
}

async function receiveVisits(port: number, count: number): Promise<void> {
  const fewAtOnce = atOnceMax / 2;
  const startMs = performance.now();
  for (let visits = 0; visits < count; visits += fewAtOnce) {
    const clients = await Promise.all(Array.from({ length: fewAtOnce }, () => greet(port)));
    // Or this machine would have no ports left after a minute.
    for (const client of clients) client.resetAndDestroy();
    const dueMs = startMs + ((visits + fewAtOnce) * 1_000) / visitsPerSecond;
    await sleep(Math.max(0, dueMs - performance.now()));
  }
  await sleep(settleMs);
}

interface MeasuredNode {
  readonly port: number;
  readonly rssMb: () => number;
}

async function withNode(measure: (node: MeasuredNode) => Promise<Floor>): Promise<Figures> {
  return withCluster(
    async ({ cluster, pids: [pid = 0] }) => {
      if (rssMbOf(pid) === null) return noFigures;
      const port = Number(cluster.bootstrap.split(":")[1]);
      const floor = await measure({ port, rssMb: () => rssMbOf(pid) ?? 0 });
      return { ...noFigures, floors: [floor] };
    },
    { brokers: 1 },
  );
}

function kibibytesEach(mb: number, count: number): Pick<Floor, "measured" | "unit"> {
  return { measured: Math.round((mb * 1e7) / 1024 / count) / 10, unit: "KiB" };
}

/** ApiVersions v0, of a client without a name. */
const question = Buffer.from("0000000a00120000000000010000", "hex");

/** A connection on which a first question was answered. */
function greet(port: number): Promise<Socket> {
  const socket = connect({ host: "127.0.0.1", port });
  return new Promise((resolve, reject) => {
    socket.on("error", reject);
    socket.on("data", () => resolve(socket));
    socket.write(question);
  });
}
