import { setTimeout as sleep } from "node:timers/promises";
import { until } from "@sordini/toolkit/until";
import { cpuSecondsOf } from "../../measuring/processes.ts";
import { ownSide, type Samples } from "../../measuring/row.ts";
import { takeTurns } from "../../measuring/turns.ts";
import { type Cluster, startSordini } from "../../systems/clusters.ts";
import { createTopic } from "../../systems/topics.ts";
import { waitLimits } from "../../systems/timing.ts";
import { fill, mebibyte } from "./fill.ts";

const objectBytes = 16 * mebibyte;

/** Two clusters take turns to store `turnBytes`, of which the first turn is the warm-up. */
export async function measureUploads(objectStore: string, turnBytes: number): Promise<Samples> {
  const settings = { "sordini.backup.interval.ms": "0" };
  await using uploading = await startSordini({ objectStore, settings });
  await using plain = await startSordini();
  const contenderOf = async (side: string, cluster: Cluster) => {
    const { name } = await createTopic(cluster, { partitions: 3, replicas: 3 });
    const cpuSeconds = () => cluster.nodes.reduce((sum, node) => sum + cpuSecondsOf(node.pid()), 0);
    const turn = async (): Promise<number> => {
      const before = cpuSeconds();
      await fill(cluster.client, name, turnBytes);
      await untilUploaded(cluster);
      return (cpuSeconds() - before) / (turnBytes / 1e9);
    };
    return { side, turn };
  };
  const contenders = [
    await contenderOf(ownSide, uploading),
    await contenderOf("no uploads", plain),
  ];
  const figuresOf = ([cpuSPerGb = 0]: readonly number[]) => ({ cpuSPerGb });
  return await takeTurns(contenders, { seconds: 0, samples: 3, leadInSeconds: 0.1, figuresOf });
}

/** Each broker leads one partition. What does not fill an object is uploaded in the next turn. */
function untilUploaded({ client }: Cluster): Promise<void> {
  return until({ ...waitLimits, what: "all full objects are uploaded" }, async () => {
    await sleep(500);
    const brokers = await client.admin().describeObjectStore();
    return brokers.every(({ status, error }) => {
      if (error !== null) throw error;
      if (status?.error) throw new Error(status.error);
      return (status?.bytesBehind ?? 0) < objectBytes;
    });
  });
}
