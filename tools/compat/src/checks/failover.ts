import { setTimeout as sleep } from "node:timers/promises";
import { UnsupportedError } from "../adapter.ts";
import {
  invoke,
  type Check,
  createTopic,
  readAll,
  assertSameRecords,
  type CheckContext,
} from "./context.ts";

/** Enough records that every client is still sending when the leader is killed. */
const recordCount = 20_000;
const padding = ".".repeat(500);
const pollMs = 5;

export const failoverChecks: readonly Check[] = [
  {
    name: "Idempotent produce across a leader failover",
    async run(context) {
      const { topic, admin, cluster, client } = context;
      if (!client.isIdempotent) throw new UnsupportedError("an idempotent producer");
      await createTopic(context, 1);
      const [described] = await admin.describeTopics([topic]);
      const leader = cluster.node(described?.partitions[0]?.leader ?? 1);
      const records = Array.from({ length: recordCount }, (_, i) => {
        return { key: "k", value: `${i}${padding}` };
      });
      let isDone = false;
      const produced = invoke(context, "produce", {
        topic,
        records,
        codec: "none",
        acks: "all",
      }).finally(() => {
        isDone = true;
      });
      const killed = firstRecord(context, () => isDone).then(() => leader.kill());
      const [outcome] = await Promise.allSettled([produced, killed]);
      await leader.start();
      if (outcome.status === "rejected") throw outcome.reason as Error;
      assertSameRecords(await readAll(context), records);
    },
  },
];

/** Waits until the partition has a record or the producer has finished. */
async function firstRecord({ admin, topic }: CheckContext, isDone: () => boolean): Promise<void> {
  while (!isDone()) {
    const [end] = await admin.listOffsets([{ topic, partition: 0 }], "latest");
    if ((end?.offset ?? 0) > 0) return;
    await sleep(pollMs);
  }
}
