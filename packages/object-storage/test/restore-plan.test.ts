import { crc32c } from "@sordini/base";
import { restoreSourceKey } from "@sordini/model";
import { MemoryObjectStore } from "@sordini/storage-testing";
import { expect, test, vi } from "vitest";
import {
  type Backup,
  backupNamesOf,
  listBackups,
  putDocument,
  summaryOf,
} from "../src/format/index.ts";
import { planRestore, type RestorePorts, runRestore } from "../src/restore/index.ts";

const topic = {
  name: "a",
  topicId: "old",
  replicationFactor: 1,
  configs: {},
  inheritedConfigs: { "cleanup.policy": "delete", "retention.ms": "1000" },
  partitions: [],
};

/** The backups are 1 ms apart from the time 0, and the target is the empty cluster "new". */
async function portsWith(...backups: Partial<Backup>[]): Promise<RestorePorts> {
  const ports = { store: new MemoryObjectStore(), crc32c };
  const rest = { problems: [], groups: [], configs: [], users: [], acls: [], quotas: [] };
  for (const [createdAtMs, fields] of backups.entries()) {
    const id = `000000000000${createdAtMs}-00000000`;
    const backup = { id, createdAtMs, clusterId: "old", topics: [topic], ...rest, ...fields };
    await putDocument(ports, `clusters/${backup.clusterId}`, {});
    await putDocument(ports, backupNamesOf(backup).document, backup);
    await putDocument(ports, backupNamesOf(backup).marker, summaryOf(backup));
  }
  const admin = {
    describeCluster: async () => ({ clusterId: "new", brokers: [{ mode: "active" }] }),
    listTopics: async () => [],
    listBackups: () => listBackups(ports, "new"),
    createTopics: async () => [],
  };
  return { ...ports, clock: { wallMs: () => 5000 }, target: { admin } } as unknown as RestorePorts;
}

test("an incomplete or ambiguous backup, or the target's own, is never the default", async () => {
  const ports = await portsWith({}, { problems: ["a-0 is offline"] }, { clusterId: "new" });
  await expect(planRestore(ports, {})).rejects.toThrow("a-0 is offline");
  expect((await planRestore(ports, { atMs: 0 })).backup.createdAtMs).toBe(0);
  const named = await planRestore(ports, { backupId: "0000000000001-00000000" });
  expect(named.notes[0]).toContain("a-0 is offline");
  await expect(planRestore(await portsWith({}, { clusterId: "b" }), {})).rejects.toThrow("b, old");
  await expect(planRestore(await portsWith({ clusterId: "new" }), {})).rejects.toThrow("no backup");
});

test("retention does not delete the records of an old backup at once", async () => {
  const { topics, notes } = await planRestore(await portsWith({}), {});
  expect(topics[0]?.definition.config["retention.ms"]).toBe("6000");
  expect(notes).toEqual([expect.stringContaining("raised from 1000 to 6000")]);
});

test("a cluster restores the backups of an earlier one with its id", async () => {
  const ports = await portsWith({ clusterId: "new" });
  ports.target.admin.listBackups = async () => [];
  expect((await planRestore(ports, {})).backup.clusterId).toBe("new");
});

test("a corrupt document matters only if its cluster is chosen", async () => {
  const timers = { after: (_: number, run: () => void) => queueMicrotask(run) };
  const ports = {
    ...(await portsWith({}, { clusterId: "new" })),
    timers,
  } as unknown as RestorePorts;
  const { document } = backupNamesOf({ clusterId: "new", id: "0000000000001-00000000" });
  (ports.store as MemoryObjectStore).objects.set(document, new Uint8Array(1));
  expect((await planRestore(ports, {})).backup.clusterId).toBe("old");
  await expect(planRestore(ports, { topic: "a" })).rejects.toThrow("corrupt");
});

test("a whole restore resumes only its own backup, and checks that it is complete", async () => {
  const planAfter = async (first: { topic?: string }, problems: string[] = []) => {
    const ports = await portsWith({ problems }, {});
    const { topics } = await planRestore(ports, { ...first, backupId: "0000000000000-00000000" });
    const entries = Object.entries(topics[0]!.definition.config).map(([key, value]) => ({
      key,
      value,
    }));
    Object.assign(ports.target.admin, {
      listTopics: async () => [{ name: "a", topicId: "restored" }],
      describeConfigs: async () => [{ entries }],
    });
    return planRestore(ports, {});
  };
  expect((await planAfter({})).backup.createdAtMs).toBe(0);
  await expect(planAfter({ topic: "a" })).rejects.toThrow("not from backup 0000000000001");
  await expect(planAfter({}, ["a-0 is offline"])).rejects.toThrow("incomplete");
});

test("a large document has more time for its download", async () => {
  const ports = await portsWith({ topics: [{ ...topic, topicId: "x".repeat(256_000) }] });
  const get = vi.spyOn(ports.store, "get");
  await planRestore(ports, {});
  expect(get.mock.lastCall?.[1].timeoutMs).toBeGreaterThan(11_000);
});

test("overwritten values do not push live keys beyond retention.bytes", async () => {
  const configs = { "cleanup.policy": "compact,delete", "retention.bytes": "100" };
  const partitions = [{ manifest: null, logStart: 0, end: 5, bytes: 180 }];
  const ports = await portsWith({ topics: [{ ...topic, configs, partitions }] });
  const { topics } = await planRestore(ports, {});
  expect(topics[0]?.definition.config["retention.bytes"]).toBe("280");
});

test("a whole backup is not restored into a cluster that is in use", async () => {
  const ports = await portsWith({});
  Object.assign(ports.target.admin, {
    listTopics: async () => [{ name: "__consumer_offsets" }, { name: "live" }],
    describeConfigs: async () => [],
  });
  await expect(planRestore(ports, {})).rejects.toThrow('has the topic "live"');
  expect((await planRestore(ports, { topic: "a" })).topics).toHaveLength(1);
});

test("a topic that was opened too early does not count as restored", async () => {
  const partitions = [{ manifest: null, logStart: 0, end: 5, bytes: 0 }];
  const ports = await portsWith({ topics: [{ ...topic, partitions }] });
  const entries = [{ key: restoreSourceKey, value: "0000000000000-00000000/old" }];
  const end = { partition: 0, offset: 4 };
  Object.assign(ports.target.admin, {
    listTopics: async () => [{ name: "a" }, { name: "created-since" }],
    describeConfigs: async () => [{ entries }],
    listOffsets: async () => [end],
  });
  await expect(planRestore(ports, {})).rejects.toThrow("a-0 ends at offset 4 instead of 5");
  end.offset = 5;
  expect((await planRestore(ports, {})).topics[0]?.existing?.isPending).toBe(false);
});

test("a finished restore brings back nothing that was deleted since", async () => {
  const ports = await portsWith({
    topics: [topic, { ...topic, name: "deleted", topicId: "other" }],
    users: [{ user: "eve", credentials: [] }],
    configs: [{ type: "cluster", name: "", values: { "log.retention.ms": "1" } }],
  });
  const source = { key: restoreSourceKey, value: "0000000000000-00000000/old" };
  const steps: string[] = [];
  Object.assign(ports.target, { restoreUser: async () => steps.push("user") });
  Object.assign(ports.target.admin, {
    listTopics: async () => [{ name: "a" }],
    describeConfigs: async () => [{ entries: [source] }],
    listOffsets: async () => [],
    describeUsers: async () => [],
    createTopics: async () => steps.push("topic"),
    alterConfigs: async () => steps.push("setting"),
  });
  const events = { onNote() {}, onProgress() {} };
  await runRestore(ports, await planRestore(ports, {}), events);
  expect(steps).toEqual([]);
  await runRestore(ports, await planRestore(ports, { repeatAccess: true }), events);
  expect(steps).toEqual(["user"]);
  source.value += "/single";
  expect(await planRestore(ports, {})).toMatchObject({ hasConfigs: true, hasAccess: true });
});

test("a tiered topic is created with the retention that its local retention needs", async () => {
  const configs = { "remote.storage.enable": "true", "local.retention.ms": "9000000000" };
  const inheritedConfigs = { "cleanup.policy": "delete", "retention.ms": "-1" };
  const ports = await portsWith({ topics: [{ ...topic, configs, inheritedConfigs }] });
  const { topics } = await planRestore(ports, {});
  expect(topics[0]?.definition.config).toMatchObject({ ...configs, ...inheritedConfigs });
});

test("no topic is opened before its ACLs exist", async () => {
  const resource = { resourceType: "topic", resourceName: "a", patternType: "literal" };
  const entry = { principal: "User:eve", host: "*", operation: "read", permission: "deny" };
  const ports = await portsWith({ acls: [{ ...resource, ...entry }] });
  const steps: string[] = [];
  Object.assign(ports.target.admin, {
    describeConfigs: async () => [],
    describeUsers: async () => [],
    createAcls: async () => steps.push("ACLs"),
    alterConfigs: async () => steps.push("open"),
  });
  await runRestore(ports, await planRestore(ports, {}), { onNote() {}, onProgress() {} });
  expect(steps).toEqual(["ACLs", "open"]);
});
