// `npm run task chaos:restore`: backs up a cluster under kills, deletes its disks and restores it.

import assert from "node:assert/strict";
import { systemCrc32c as crc32c } from "@sordini/compression/crc";
import { openObjectStore } from "@sordini/node-ports/object-store";
import { callOptionsFor, getManifest, partitionPrefixOf } from "@sordini/object-storage";
import { chooseBackup, type SourcePorts } from "@sordini/object-storage/restore";
import { startCluster } from "@sordini/testing";
import { javaCommand } from "@sordini/toolkit/java";
import { type Seaweed, startSeaweedForCommand } from "@sordini/toolkit/seaweedfs";
import { measureLatency } from "./latency.ts";
import { group, groupTopics, ordinaryTopic, tieredTopic, topics } from "./load.ts";
import { log, readWithJava, sordini } from "./programs.ts";
import { restoreRepeatedly } from "./repeated-restores.ts";
import { backUpAndDestroy, type LostCluster, settings } from "./source.ts";
import { violationsOf } from "./verdict.ts";

const help = `Usage: npm run task chaos:restore -- [PART...]

Runs these parts, or all of them. It needs Java 25, Maven and SeaweedFS's weed on PATH.
  drill      Backs up three brokers under load and kills, and restores onto one broker.
  transfers  Continues bank transfers and a Kafka Connect source across ten restores.
  latency    Measures what a backup adds to the latency of a producer.
`;

const parts: Readonly<Record<string, (seaweed: Seaweed) => Promise<void>>> = {
  drill: runDrill,
  transfers: restoreRepeatedly,
  latency: measureLatency,
};

const chosen = process.argv.slice(2);
if (!chosen.every((name) => Object.hasOwn(parts, name))) {
  process.stdout.write(help);
  process.exit(process.argv.some((word) => word === "--help" || word === "-h") ? 0 : 2);
}
try {
  await using seaweed = await startSeaweedForCommand();
  for (const name of chosen.length > 0 ? chosen : Object.keys(parts)) await parts[name]?.(seaweed);
  log("PASSED");
} catch (error) {
  const { message } = error instanceof SuppressedError ? error.suppressed : error;
  process.stderr.write(`chaos:restore FAILED: ${message}\n`);
  process.exit(1);
}

async function runDrill(seaweed: Seaweed): Promise<void> {
  const java = await javaCommand({ logLevel: "warn" });
  const url = seaweed.urlOf("drill");
  const lost = await backUpAndDestroy(seaweed, url);
  log("Killed all brokers and deleted their disks");
  await using target = await startCluster({ brokers: 1, objectStore: url, settings });
  await sordini(`backup verify --from ${url}`);
  await sordini(`restore --from ${url} --bootstrap ${target.bootstrap}`);
  await checkRecords(java, target.bootstrap, lost);
  await checkCorruption(url, target.bootstrap);
}

async function checkRecords(java: readonly string[], bootstrap: string, lost: LostCluster) {
  const names = topics.map(({ name }) => name).join();
  const levels = ["read_committed", "read_uncommitted"];
  const recordsOf = await readWithJava(java, [
    bootstrap,
    ...levels.map((level) => `${level},${level},${names}`),
    `${group},read_committed,${groupTopics.join()}`,
  ]);
  for (const level of levels) {
    assert.deepEqual(violationsOf(lost, recordsOf(level)).slice(0, 20), []);
    log(`Java read ${recordsOf(level).length} records at their original offsets with ${level}`);
  }
  for (const [name, from] of lost.offsets) {
    const of = (reader: string) => recordsOf(reader).filter(({ partition }) => partition === name);
    const expected = of("read_committed").filter(({ offset }) => offset >= from);
    assert(expected.length > 0, `The group had nothing left to read in ${name}`);
    assert.deepEqual(of(group), expected, `The group did not resume ${name} at offset ${from}`);
    log(`The group resumed ${name} at offset ${from}, and read ${expected.length} records`);
  }
}

async function checkCorruption(url: string, bootstrap: string): Promise<void> {
  const store = openObjectStore(url);
  const corrupt = await firstObjectOf(store, ordinaryTopic);
  const missing = await firstObjectOf(store, tieredTopic);
  const bytes = await store.get(corrupt, callOptionsFor());
  // This bit is in a base offset, which the CRC of a batch does not cover.
  await store.put(corrupt, [bytes.with(7, (bytes[7] as number) ^ 1)], callOptionsFor());
  await store.delete(missing, callOptionsFor());
  log("Corrupted one object and deleted another");
  const report = await sordini(`backup verify --from ${url}`, 3);
  const unreadable = { [ordinaryTopic]: corrupt, [tieredTopic]: missing };
  for (const [topic, name] of Object.entries(unreadable)) {
    assert(report.includes(name), `The verification did not name ${name}`);
    const [clusterId] = name.split("/");
    const restore = `restore --cluster=${clusterId} --bootstrap ${bootstrap}`;
    const refusal = await sordini(`${restore} --topic ${topic} --as unreadable-${topic}`, 1);
    assert(refusal.includes(name), `The restore did not name ${name}`);
  }
}

/**
 * Returns the name of a topic's first object in the backup. It comes from the manifest, because the
 * kills may have left objects that no backup needs.
 */
async function firstObjectOf(store: SourcePorts["store"], name: string): Promise<string> {
  const timers: SourcePorts["timers"] = {
    after(delayMs, callback) {
      const timer = setTimeout(callback, delayMs);
      return { cancel: () => clearTimeout(timer) };
    },
  };
  const { clusterId, topics: stored } = await chooseBackup({ store, crc32c, timers }, {});
  const topic = stored.find((each) => each.name === name);
  const manifest = topic?.partitions[0]?.manifest;
  assert(topic && manifest, `The backup has no records of ${name}`);
  const prefix = partitionPrefixOf({ clusterId, topicId: topic.topicId, partition: 0 });
  const { extents } = await getManifest({ store, crc32c, prefix }, manifest);
  return `${prefix}${extents[0]?.file}`;
}
