import { crc32c, Prng } from "@sordini/base";
import { MemoryObjectStore } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import { BackupIndex } from "../src/collect/backup-index.ts";
import { originOf } from "../src/upload/inventory.ts";
import {
  type Backup,
  backupNamesOf,
  emptyLossReport,
  newBackupId,
  newFileName,
  putDocument,
} from "../src/format/index.ts";

function start() {
  const ports = { store: new MemoryObjectStore({}), crc32c };
  const index = new BackupIndex(ports, "cluster");
  const rng = new Prng(1);
  let createdAtMs = 0;
  return {
    store: ports.store,
    /** Stores a backup of one partition, and returns the name of its document. */
    add: async (sequence: number, fields: Partial<Backup> = {}) => {
      const manifest = newFileName("manifest", { sequence, leaderEpoch: 0 }, rng);
      const partitions = [{ manifest, logStart: 0, end: 0, bytes: 0 }];
      const settings = { replicationFactor: 1, configs: {}, inheritedConfigs: {} };
      const topics = [{ name: "a", topicId: "a", ...settings, partitions }];
      const ref = { clusterId: "cluster", id: newBackupId(++createdAtMs, rng) };
      const empty = { problems: [], groups: [], configs: [], users: [], acls: [], quotas: [] };
      const { document } = backupNamesOf(ref);
      await putDocument(ports, document, { ...ref, createdAtMs, topics, ...empty, ...fields });
      return document;
    },
    spans: async () => {
      await index.refresh(emptyLossReport());
      return [...index.partitions.values()]
        .flatMap(({ spans }) => spans)
        .map(
          ({ first, last }) => `${originOf(first.copy).sequence}-${originOf(last.copy).sequence}`,
        );
    },
  };
}

test.each<[Partial<Backup>, string[]]>([
  [{}, ["1-5"]],
  [{ lineage: "rolled back" }, ["1-2", "3-3", "4-5"]],
  [{ topics: [] }, ["1-2", "4-5"]],
  [{ isPartial: true }, ["1-5", "3-3"]],
  [{ isPartial: true, topics: [] }, ["1-5"]],
])("a third backup with %j gives the spans %j", async (fields, expected) => {
  const { add, spans } = start();
  for (const sequence of [1, 2, 3, 4, 5]) await add(sequence, sequence === 3 ? fields : {});
  expect(await spans()).toEqual(expected);
});

test("only the new ends of spans are read again, even if one has just expired", async () => {
  const { store, add, spans } = start();
  const names: string[] = [];
  for (let sequence = 0; sequence < 600; sequence++) names.push(await add(sequence));
  await spans();
  for (const name of names.slice(1, 100)) store.objects.delete(name);
  const reads: string[] = [];
  store.onCall = ({ operation, name }) => {
    if (operation !== "get") return;
    reads.push(name);
    store.objects.delete(names[100]!);
  };
  expect(await spans()).toEqual(["0-0", "101-599"]);
  expect(new Set(reads)).toEqual(new Set(names.slice(100, 102)));
});
