import { until } from "@sordini/toolkit/until";
import type { Fixture, Scenario } from "../scenario.ts";

const tool = "kafka-consumer-groups.sh";
const cluster = {
  brokers: 1,
  settings: { "offsets.topic.num.partitions": "1", "log.retention.ms": "-1" },
};

/**
 * Each of the three partitions of `orders` holds offsets 0 to 4, and offset N has the timestamp
 * N+1 January 2026. The group `billing` is empty, and `shipping` has a member that has read it all.
 */
async function prepare({ client, cleanup }: Fixture): Promise<void> {
  const admin = client.admin();
  await admin.createTopics([{ name: "orders", partitions: 3 }]);
  const records = Array.from({ length: 15 }, (_, index) => {
    const timestampMs = Date.UTC(2026, 0, 1 + Math.floor(index / 3));
    return { partition: index % 3, value: "x", timestampMs };
  });
  await client.producer().sendMany("orders", records);
  await admin.resetGroupOffsets("billing", { to: 2, topics: ["orders"] });

  const consumer = client.consumer({ group: "shipping", from: "earliest", autoCommitMs: 10 });
  const running = consumer.run("orders", () => undefined);
  cleanup.defer(async () => {
    await Promise.all([consumer.close(), running]);
  });
  const committed = async () => (await admin.listGroupOffsets("shipping")).map((o) => o.offset);
  await until(
    () => "shipping has committed all records",
    async () => (await committed()).join() === "5,5,5",
  );
}

/** Hides the member ids, which are random, but keeps their length. */
function withoutMemberIds(stdout: string): string {
  return stdout.replaceAll(/\S+(?= +\/127\.0\.0\.1)/g, (id) => "M".repeat(id.length));
}

export const groups: Scenario = {
  name: "consumer-groups",
  cluster,
  prepare,
  steps: [
    { line: `${tool} --list` },
    { line: `${tool} --list --state --type consumer,classic` },
    {
      line: `${tool} --describe --all-groups`,
      normalize: withoutMemberIds,
      stderr: /Consumer group .*/,
    },
    {
      line: `${tool} --describe --group shipping --members --verbose`,
      normalize: withoutMemberIds,
    },
    { line: `${tool} --describe --all-groups --state --verbose` },
    { line: `${tool} --describe --group missing` },
    { line: `${tool} --delete-offsets --group billing --topic orders:0,2 --topic nothing` },
    { line: `${tool} --delete --group billing --group shipping --group missing` },
  ],
};

const reset = `${tool} --reset-offsets`;

export const groupResets: Scenario = {
  name: "consumer-group-resets",
  cluster,
  prepare,
  steps: [
    { line: `${reset} --all-groups --all-topics --to-earliest --dry-run` },
    { line: `${reset} --group billing --topic orders:0,1 --shift-by -1 --execute` },
    { line: `${reset} --group billing --group new --topic orders --to-current --export` },
    { line: `${reset} --group billing --topic orders --to-datetime 2026-01-04T00:00:00.000` },
    {
      line: `${reset} --group billing --from-file FILE --execute`,
      files: { FILE: "orders,0,99\norders,2,0\n" },
    },
    { line: `${tool} --describe --group billing --offsets --verbose` },
  ],
};
