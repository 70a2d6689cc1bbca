import { topology } from "@sordini/streams";
import { planOf } from "@sordini/streams/internal";
import { expect, test } from "vitest";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { type GroupFixture, orders, withCluster } from "../sdk-groups/fixture.ts";
import { start } from "./instance-fixture.ts";

const rows = { ...orders, name: "rows" } as const;
const joined = { ...orders, name: "joined" } as const;
const joiner = topology("joiner", ({ stream, table }) => {
  stream(orders)
    .leftJoin(table(rows), (_order, row) => row ?? "missing")
    .to(joined);
});

async function firstValueOf(f: GroupFixture, name: string): Promise<string | null> {
  await using consumer = f.sdk.consumer({ from: "earliest" });
  for await (const { value } of consumer.subscribe({ ...orders, name })) return value;
  return null;
}

test.each([
  { removed: "a whole batch", keys: ["ada"] },
  { removed: "a part of a batch", keys: ["ada", "bob"] },
])("I135: a join finds its row if compaction removes $removed during the load", ({ keys }) =>
  withCluster(1, async (f) => {
    const resource = { type: "cluster", name: "" } as const;
    await f.sdk.admin().alterConfigs([{ resource, key: "log.cleaner.backoff.ms", value: "100" }]);
    const config = { "cleanup.policy": "compact", "max.compaction.lag.ms": "500" };
    await f.sdk
      .admin()
      .createTopics([{ name: rows.name, partitions: 1, replicationFactor: 3, config }]);
    await f.create(joined.name);
    await using producer = f.sdk.producer();
    await producer.sendMany(
      rows,
      keys.map((key) => ({ key, value: `old ${key}` })),
    );
    await f.send(1, () => "ada");
    await producer.send(rows, { key: "ada", value: "new ada" });
    while ((await firstValueOf(f, rows.name)) === "old ada") await f.process.sleep(500);

    // The task gets the end offset that the table had before the update.
    const client = createSdk(f.small.cluster, f.process);
    const newAdmin = client.admin.bind(client);
    client.admin = () => {
      const admin = newAdmin();
      const list = admin.listOffsets.bind(admin);
      admin.listOffsets = async (sources, at, options) =>
        (await list(sources, at, options)).map((end) =>
          end.topic === rows.name && at === "latest" ? { ...end, offset: keys.length } : end,
        );
      return admin;
    };
    await start(f, "a", { plan: planOf(joiner), client });
    expect(await firstValueOf(f, joined.name)).toBe("new ada");
  })(),
);
