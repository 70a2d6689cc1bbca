import { setTimeout as sleep } from "node:timers/promises";
import { UnsupportedError } from "../adapter.ts";
import { ask, type Check, createTopic, readAll, same, type Surroundings } from "./context.ts";

/** So much that no client has sent it all when the first of it is there. */
const recordCount = 20_000;
const padding = ".".repeat(500);
const lookMs = 5;

export const surviving: readonly Check[] = [
  {
    name: "loses and doubles nothing when its leader is killed",
    async run(surroundings) {
      const { topic, admin, cluster, client } = surroundings;
      if (!client.isIdempotent) throw new UnsupportedError("it has no idempotent producer");
      await createTopic(surroundings, 1);
      const [described] = await admin.describeTopics([topic]);
      const leader = cluster.node(described?.partitions[0]?.leader ?? 1);
      const records = Array.from({ length: recordCount }, (_, i) => {
        return { key: "k", value: `${i}${padding}` };
      });
      let isOver = false;
      const produced = ask(surroundings, "produce", {
         topic, records, codec: "none", acks: "all",
      }).finally(() => {
        isOver = true;
      });
      const killed = firstRecord(surroundings, () => isOver).then(() => leader.kill());
      const [outcome] = await Promise.allSettled([produced, killed]);
      await leader.start();
      if (outcome.status === "rejected") throw outcome.reason as Error;
      same(await readAll(surroundings), records);
    },
  },
];

/** Resolves when there is one, or never will be. */
async function firstRecord({ admin, topic }: Surroundings, isOver: () => boolean): Promise<void> {
  while (!isOver()) {
    const [end] = await admin.listOffsets([{ topic, partition: 0 }], "latest");
    if ((end?.offset ?? 0) > 0) return;
    await sleep(lookMs);
  }
}
