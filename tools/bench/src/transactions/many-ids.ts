// Measures a coordinator with 100,000 transactional ids. They share one partition of
// `__transaction_state`, which is the worst case: one successor has to load them all.

import { execFile } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import type { ApacheKafka } from "@sordini/compat/apache-kafka";
import type { ClusterOptions } from "@sordini/testing";
import { apis } from "@sordini/wire";
import { type ExactConnectionOptions as Address, ExactConnection } from "@sordini/client/internal";
import { withCluster } from "../bench-cluster.ts";
import { type Coordinator, isSuccess } from "../bench-groups.ts";
import { rssMbOf } from "../processes.ts";
import type { Detail } from "../row.ts";
import { launcherWith, LongestStall, stallProbe } from "../stalls.ts";
import { until } from "../until.ts";

const idCount = 100_000;
/** Kafka serves one request of a connection at a time. */
const connectionCount = 200;
const heapProbe = fileURLToPath(new URL("./heap-probe.js", import.meta.url));

/** A cluster whose nodes have the ids 1, 2 and so on. */
interface Subject {
  readonly address: Address;
  readonly pids: readonly number[];
  /** Returns the size of a node's heap after a full collection. */
  heapBytesOf(pid: number): Promise<number>;
  kill(nodeId: number): Promise<unknown>;
  /** Returns the longest event-loop stall in any node since the last call, or null if unknown. */
  takeStallMs(): number | null;
}

/** Measures Apache Kafka, and leaves one of its nodes dead. */
export function measureIdsOnKafka(kafka: ApacheKafka, scale: number): Promise<readonly Detail[]> {
  const kill = async (nodeId: number) => process.kill(kafka.pids[nodeId - 1] as number, "SIGKILL");
  return measure({ ...kafka, heapBytesOf: jvmHeapBytesOf, kill, takeStallMs: () => null }, scale);
}

/** Measures a new Sordini cluster. */
export function measureIdsOnSordini(
  options: ClusterOptions,
  scale: number,
): Promise<readonly Detail[]> {
  const stalls = new LongestStall();
  const heaps = new EventEmitter<{ size: [number] }>();
  const onLogLine = (_: number, line: string): void => {
    stalls.onLine(line);
    if (line.startsWith('{"heapBytes"')) heaps.emit("size", JSON.parse(line).heapBytes);
  };
  const launcher = launcherWith([stallProbe, heapProbe]);
  return withCluster(
    async ({ cluster, client, pids }) => {
      const subject: Subject = {
        address: (await client.admin().describeCluster()).brokers[0] as Address,
        pids,
        async heapBytesOf(pid) {
          process.kill(pid, "SIGUSR2");
          return (await once(heaps, "size"))[0];
        },
        kill: (nodeId) => cluster.node(nodeId).kill(),
        takeStallMs: () => stalls.take(),
      };
      return measure(subject, scale);
    },
    { ...options, launcher, onLogLine },
  );
}

async function measure(subject: Subject, scale: number): Promise<readonly Detail[]> {
  const count = Math.ceil(idCount * scale);
  const coordinator = await findCoordinator(subject.address);
  const pid = subject.pids[coordinator.nodeId - 1] as number;
  // This loads the code and opens the log, so that neither counts as the memory of the ids.
  await createIds(coordinator, { prefix: "warm-up", count: 5 * connectionCount });
  const heapBefore = await subject.heapBytesOf(pid);
  await createIds(coordinator, { prefix: "warm-up", count: 1 });
  subject.takeStallMs(); // The forced collection was a stall.
  const startedMs = performance.now();
  await createIds(coordinator, { prefix: "id", count });
  const idsPerS = (count * 1000) / (performance.now() - startedMs);
  const stallMs = subject.takeStallMs();
  const heapBytes = (await subject.heapBytesOf(pid)) - heapBefore;
  const details = [
    { what: "created", measured: count, unit: "ids" },
    { what: "rate of creation", measured: idsPerS, unit: "ids/s" },
    { what: "longest stall during creation", measured: stallMs, unit: "ms" },
    { what: "heap per id", measured: heapBytes / count, unit: "bytes" },
    { what: "RSS of the coordinator", measured: rssMbOf(pid), unit: "MB" },
  ];
  if (subject.pids.length === 1) return details;
  return [...details, ...(await failOver(subject, coordinator))];
}

/** Kills the coordinator, and waits until its successor gives a known id its next epoch. */
async function failOver(subject: Subject, coordinator: Coordinator): Promise<readonly Detail[]> {
  const transactionalId = idOf("id", 0);
  using connection = new ExactConnection(coordinator);
  const producerId = await initProducer(connection, transactionalId);
  const { brokers } = await connection.request(apis.metadata, 12, { topics: [] });
  const survivor = brokers.find(({ nodeId }) => nodeId !== coordinator.nodeId) as Address;
  subject.takeStallMs();
  const killedMs = performance.now();
  await subject.kill(coordinator.nodeId);
  using successor = new ExactConnection(await findCoordinator(survivor, coordinator.nodeId));
  const electedMs = performance.now();
  const loadedId = await initProducer(successor, transactionalId);
  const servedMs = performance.now();
  if (loadedId !== producerId) throw new Error(`The new coordinator has lost ${transactionalId}`);
  return [
    { what: "takeover after SIGKILL", measured: servedMs - killedMs, unit: "ms" },
    { what: "of which after the election", measured: servedMs - electedMs, unit: "ms" },
    { what: "longest stall during takeover", measured: subject.takeStallMs(), unit: "ms" },
  ];
}

async function createIds(
  coordinator: Address,
  { prefix, count }: { readonly prefix: string; readonly count: number },
): Promise<void> {
  let next = 0;
  const work = async (): Promise<void> => {
    using connection = new ExactConnection(coordinator);
    while (next < count) await initProducer(connection, idOf(prefix, next++));
  };
  await Promise.all(Array.from({ length: Math.min(count, connectionCount) }, work));
}

/** Returns an id of 36 characters, the length of a UUID. */
function idOf(prefix: string, index: number): string {
  return `${prefix}-${index}-`.padEnd(36, "x");
}

/** Returns the producer id of a transactional id. Retries while the coordinator is loading. */
async function initProducer(connection: ExactConnection, transactionalId: string): Promise<number> {
  let producerId = -1;
  await until(`${transactionalId} has a producer id`, async () => {
    const request = { transactionalId, transactionTimeoutMs: 60_000 };
    const response = await connection.request(apis.initProducerId, 5, request);
    producerId = response.producerId;
    return isSuccess(response);
  });
  return producerId;
}

/** Waits until the ids have a coordinator other than the node `deadId`, and returns it. */
async function findCoordinator(seed: Address, deadId = -1): Promise<Coordinator> {
  using connection = new ExactConnection(seed);
  let found = { nodeId: -1, host: "", port: 0, errorCode: 0 };
  await until("the transactional ids have a coordinator", async () => {
    found = await connection.request(apis.findCoordinator, 3, { key: "any", keyType: 1 });
    return isSuccess(found) && found.nodeId !== deadId;
  });
  return found;
}

async function jvmHeapBytesOf(pid: number): Promise<number> {
  // The histogram collects garbage first, and ends with the total of the live objects.
  const args = [`${pid}`, "GC.class_histogram"];
  const { stdout } = await promisify(execFile)("jcmd", args, { maxBuffer: 64 << 20 });
  const bytes = /^Total\s+\d+\s+(\d+)/m.exec(stdout)?.[1];
  if (bytes === undefined) throw new Error(`jcmd printed no total:\n${stdout.slice(-500)}`);
  return Number(bytes);
}
