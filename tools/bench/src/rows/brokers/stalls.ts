// This file checks that no work which grows with the number of partitions blocks the event loop.

import { setTimeout as sleep } from "node:timers/promises";
import { type Admin, type Client, SordiniError, type TopicDescription } from "@sordini/client";
import { until } from "@sordini/toolkit/until";
import { IdleProcess, LongestStall, stallProbeLauncher } from "../../measuring/probes.ts";
import { memoryMbOf } from "../../measuring/processes.ts";
import { type Figures, log, ownSide, type Row } from "../../measuring/row.ts";
import { type SordiniCluster, startSordini } from "../../systems/clusters.ts";
import { timed, waitLimits } from "../../systems/timing.ts";

const topic = "bench";
const partitionCount = 10_000;
const phaseMs = 10_000;
const pollMs = 50;
const duration = { unit: "s", better: "lower" } as const;

export const stallsRow: Row = {
  name: "stalls",
  title: "Event-loop stalls with 10,000 partitions",
  groups: [],
  metrics: {
    stallMs: {
      label: "longest stall over an idle process's",
      unit: "ms",
      better: "lower",
      limit: 20,
    },
    creationS: { ...duration, label: "creation" },
    idleMb: { label: "idle memory", unit: "MB", better: "lower" },
    failoverS: { ...duration, label: "failover" },
    restartS: { ...duration, label: "restart after a crash" },
  },
  seconds: ({ settings }) => 5 + 70 * settings.scale,
  measure: async ({ settings }) => ({ [ownSide]: [await measure(settings.scale)] }),
};

/** Creates the partitions, leaves them idle, and then kills and restarts a node under load. */
async function measure(scale: number): Promise<Figures> {
  const stalls = new LongestStall();
  using idle = new IdleProcess();
  const onLogLine = (_nodeId: number, line: string): void => stalls.onLine(line);
  await using cluster = await startSordini({ launcher: stallProbeLauncher, onLogLine });
  const { client } = cluster;
  const admin = client.admin();
  let longestMs = 0;
  const phase = async (name: string, work: () => Promise<unknown>): Promise<number> => {
    const seconds = await timed(work);
    const ms = stalls.take();
    // A node that is starting delays no client.
    if (name !== "start") longestMs = Math.max(longestMs, ms);
    log(`${name}: longest stall ${ms.toFixed(1)} ms`);
    return seconds;
  };
  const pause = () => sleep(phaseMs * Math.min(1, scale));
  await phase("start", async () => {
    await admin.createTopics([{ name: "first", partitions: 3 }]);
    await client.producer().send("first", { value: "first" });
    await sleep(1000);
  });
  const partitions = Math.ceil(partitionCount * scale);
  const creationS = await phase("creation", async () => {
    await admin.createTopics([{ name: topic, partitions, replicationFactor: 3 }]);
    await until({ ...waitLimits, what: "every leader serves requests" }, () => areServed(admin));
  });
  await phase("idle", pause);
  const idleMb = Math.max(...cluster.nodes.map((node) => memoryMbOf(node.pid(), "VmRSS")));

  const { leaderId } = await admin.describeQuorum();
  const victim = cluster.local.node(leaderId === 1 ? 2 : 1);
  await using load = startLightLoad(client, partitions);
  await phase("load", pause);
  const failoverS = await phase("failover", async () => {
    await victim.kill();
    await untilAll(cluster, ({ leader }) => leader !== null && leader !== victim.nodeId);
  });
  await phase("after the failover", pause);
  const restartS = await phase("start", () => victim.start());
  await phase("recovery", async () => {
    await pause();
    await load[Symbol.asyncDispose]();
    await untilAll(cluster, ({ isr }) => isr.length === 3);
  });
  await phase("clean stop", () => victim.stop());
  const stallMs = Math.max(0, longestMs - idle.stalls.take());
  return { stallMs, creationS, idleMb, failoverS, restartS };
}

/** Sends a record each millisecond to the partitions in turn. Disposing rejects if one failed. */
function startLightLoad(client: Client, partitions: number): AsyncDisposable {
  const producer = client.producer();
  const value = new Uint8Array(100);
  const errors: unknown[] = [];
  let sent = 0;
  const timer = setInterval(() => {
    const record = { partition: sent++ % partitions, value };
    producer.send(topic, record).catch((error: unknown) => (errors[0] ??= error));
  }, 1);
  const stack = new AsyncDisposableStack();
  stack.defer(async () => {
    clearInterval(timer);
    await producer.flush();
    if (errors.length > 0) throw new Error("A record of the load has failed", { cause: errors[0] });
  });
  return stack;
}

function untilAll(
  { client }: SordiniCluster,
  condition: (partition: TopicDescription["partitions"][number]) => boolean,
): Promise<void> {
  return until(
    { ...waitLimits, what: "all partitions have reached the expected state" },
    async () => {
      await sleep(pollMs);
      const [description] = await client.admin().describeTopics([topic]);
      return description?.partitions.every(condition) === true;
    },
  );
}

async function areServed(admin: Admin): Promise<boolean> {
  try {
    await admin.listOffsets([topic], "latest");
    return true;
  } catch (error) {
    if (!(error instanceof SordiniError) || !error.retriable) throw error;
    return false; // The SDK has used up the timeout of one call.
  }
}
