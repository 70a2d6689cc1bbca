// Runs Kafka's MirrorMaker 2 with the settings that docs/migrate/live-migration.md recommends.

import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Client, string } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import { connectorsVersion, javaCommand } from "@sordini/toolkit/java";
import { Program } from "@sordini/toolkit/program";
import { until } from "@sordini/toolkit/until";
import { assertEqual } from "./checks/context.ts";
import { outcomeOf, type Result } from "./checks/run-checks.ts";

const settings = `
clusters = source, target
source->target.enabled = true
source.consumer.isolation.level = read_committed
target.producer.compression.type = lz4
sync.group.offsets.enabled = true
sync.group.offsets.interval.seconds = 1
emit.checkpoints.interval.seconds = 1
offset-syncs.topic.location = target
emit.heartbeats.enabled = false
target.plugin.discovery = service_load
`;

/**
 * Mirrors a new Sordini cluster into the one at `bootstrap`, which tests Sordini in both roles.
 * Rejects with a MissingRuntimeError if Java is not installed.
 */
export async function runMirrorMaker(
  bootstrap: string,
  onResult: (result: Result) => void,
): Promise<readonly Result[]> {
  const java = await javaCommand({ logLevel: "error", version: connectorsVersion });
  const name = "MirrorMaker 2: committed records, compression and group offsets";
  const result = await outcomeOf(name, copyTopic(java, bootstrap));
  onResult(result);
  return [result];
}

async function copyTopic(java: readonly string[], bootstrap: string): Promise<void> {
  await using cluster = await startCluster({ brokers: 1 });
  await using source = new Client(cluster.clientOptions);
  await using target = new Client({ bootstrap });
  const records = Array.from({ length: 100 }, (_, i) => ({ value: String(i).padEnd(1000) }));
  await source.admin().createTopics([{ name: "orders", partitions: 1 }]);
  await using producer = source.producer({ transactionalId: "shop" });
  for (const end of ["abort", "commit"] as const) {
    const transaction = await producer.transaction();
    await transaction.sendMany("orders", records);
    await transaction[end]();
  }
  // The first committed record follows the aborted ones and their marker.
  const offsets = [{ topic: "orders", partition: 0, offset: records.length + 1 }];
  await source.admin().resetGroupOffsets("mirrored", { offsets });

  using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-compat-"));
  const file = join(directory.path, "mirror.properties");
  const addresses = [
    `source.bootstrap.servers = ${cluster.bootstrap}`,
    `target.bootstrap.servers = ${bootstrap}`,
  ];
  writeFileSync(file, settings + addresses.join("\n"));
  await using program = new Program([...java, "org.apache.kafka.connect.mirror.MirrorMaker", file]);
  program.start();

  await until(
    () => `the group's offset is translated to 0. ${program.stderr}`,
    async () => (await target.admin().listGroupOffsets("mirrored"))[0]?.offset === 0,
  );
  const copy = { name: "source.orders", value: string } as const;
  let copied: unknown[] = [];
  await until(
    () => `all records are copied, not ${copied.length}. ${program.stderr}`,
    async () => {
      await using consumer = target.consumer({ from: "earliest", stopAtEnd: true });
      copied = [];
      for await (const { value } of consumer.subscribe([copy])) copied.push({ value });
      return copied.length >= records.length;
    },
  );
  assertEqual(copied, records, "The copy");
  const sizes = (await target.admin().describeLogDirs())
    .flatMap(({ logDirs }) => logDirs.flatMap(({ replicas }) => replicas))
    .filter(({ topic }) => topic === copy.name)
    .map(({ sizeBytes }) => sizeBytes);
  const isCompressed = sizes.length > 0 && Math.max(...sizes) < 50_000;
  assertEqual(isCompressed, true, `Whether 100 kB were compressed (to ${sizes.join(", ")} bytes)`);
}
