import { crc32c, isFailure } from "@sordini/base";
import { callFrom } from "@sordini/broker/test-client";
import { TestCluster } from "@sordini/broker/test-cluster";
import { emptyImage, type StoreState } from "@sordini/metadata";
import { MemoryObjectStore } from "@sordini/storage-testing";
import { describe, expect, test } from "vitest";
import type { RemoteContext } from "../src/context.ts";
import { objectStorageOf } from "../src/feature.ts";
import { listBackups, listClusterIds } from "../src/format/index.ts";
import { nextGenerationOf, standingOf } from "../src/ownership/generations.ts";
import { StoreOwnership } from "../src/ownership/store-ownership.ts";
import { recoverQuorum, startUploading } from "./uploading-cluster.ts";
import { remoteOf, withStore } from "./with-store.ts";

const call = callFrom("test");
const foreign = expect.stringMatching(/^Another cluster .* adopt/);
const complete = { problems: [] };

async function start(replicas = [1]) {
  const base = await startUploading({ replicas }, { backupWaitMs: 500, collectGraceMs: 20_000 });
  const { cluster, time, store, finish } = base;
  const { controller } = cluster;
  await base.upload("a=1");
  const configure = (values: Record<string, string>, name = "") => {
    const resource = { type: name === "" ? "cluster" : "topic", name } as const;
    const changes = Object.entries(values).map(([key, value]) => ({ resource, key, value }));
    controller.run({ kind: "alterConfigs", changes, validateOnly: false });
    return time.advance(200);
  };
  return {
    ...base,
    configure,
    tier: () => configure({ "remote.storage.enable": "true" }, "a"),
    state: () => controller.image.remote.state!,
    statusOf: (id: number) => objectStorageOf(cluster.broker(id))!.statistics(),
    backUp: (id = 1) => finish(cluster.broker(id).api.createBackup({}, call)),
    backups: () => listBackups({ store, crc32c }, cluster.clusterId),
    /** Resolves to the result, or to the message of the error. */
    outcome: (promise: Promise<unknown>) => finish(promise.catch((error: Error) => error.message)),
    /** Starts the ownership of a cluster whose metadata is a copy of the present one. */
    clone: async (overrides: Partial<RemoteContext> = {}, remote = controller.image.remote) => {
      const { context } = remoteOf(cluster.broker(1));
      const view = {
        nodeId: 1,
        clusterId: cluster.clusterId,
        isCaughtUp: true,
        image: { ...controller.image, remote },
      };
      const submit = async ({ state }: { state: StoreState }) => {
        view.image.remote = { ...remote, state, storeId: state.storeId };
        return {};
      };
      const own = { view, client: { submit } } as unknown as Partial<RemoteContext>;
      const ownership = new StoreOwnership({ ...context, ...own, ...overrides });
      await finish(ownership.check());
      return ownership;
    },
  };
}

test.each([
  ["", "missing"],
  ["3.s.x", "missing"],
  ["4.s.x", "pending"],
  ["4.s.x 5.s.t", "current"],
  ["4.other.x 5.s.t", "current"],
  ["4.other.x", "foreign"],
  ["5.s.t 5.s.x", "foreign"],
  ["5.s.t 6.s.x", "foreign"],
])("after 5.s.t was announced, a store with '%s' is %s", (names, standing) => {
  const state = { generation: 5, storeId: "s", token: "t", validFrom: 1 } as StoreState;
  const stored = [...names.matchAll(/(\d)\.(\w+)\.(\w)/g)].map((match) => {
    return { generation: Number(match[1]), storeId: match[2]!, token: match[3]! };
  });
  expect(standingOf(state, stored)).toBe(standing);
});

describe("another cluster with the same id (I97)", () => {
  test("older metadata writes and deletes nothing until the store is adopted", async () => {
    const { cluster, time, store, ref, state, backUp, statusOf, finish, configure } = await start();
    const older = state();
    await backUp();
    cluster.controller.image = {
      ...cluster.controller.image,
      remote: { ...cluster.controller.image.remote, state: older },
    };
    await recoverQuorum(cluster, cluster.controller.image);
    const before = new Map(store.objects);
    cluster.controller.commit([{ kind: "topicRemoved", v: 1, topicId: ref.topicId }]);
    await cluster.at(1).produce(await cluster.topic("b"), ["test"]);
    await configure({ "sordini.backup.retention.ms": "1000" });
    await time.advance(45_000);
    const { api } = cluster.broker(1);
    expect(await backUp()).toMatchObject({ message: foreign });
    expect(statusOf(1)).toMatchObject({ error: foreign });
    expect(await finish(api.listBackups({ limit: 1 }, call))).toEqual([]);
    expect(store.objects).toEqual(before);
    expect(await finish(api.adoptObjectStore({}, call))).toEqual({});
    expect(await backUp()).toMatchObject(complete);
  });

  test("a new cluster is refused, even if the store has lost the generations", async () => {
    const { store, clone } = await start();
    expect((await clone({}, emptyImage.remote)).error).toEqual(foreign);
    for (const name of store.objects.keys())
      if (name.includes("/generations/")) store.objects.delete(name);
    expect((await clone({}, emptyImage.remote)).error).toEqual(foreign);
  });

  test("a running original wins against a fresh clone, without any backup", async () => {
    const { time, leader, state, clone, finish, statusOf } = await start();
    await time.until(() => state().generation === nextGenerationOf(null, []) + 2);
    await time.advance(50);
    // The clone's second check comes before the original's next one.
    const limits = { ...remoteOf(leader()).context.limits, ownershipCheckMs: 700 };
    const copy = await clone({ limits });
    for (let i = 0; i < 30; i++) await finish(copy.check()).then(() => time.advance(100));
    expect(copy.isRefused).toBe(true);
    expect(statusOf(1)?.error).toBeNull();
  });

  test("only one of two fresh clones may delete", async () => {
    const { clone, outcome } = await start();
    const [first, second] = [await clone(), await clone()];
    expect(await outcome(first.mayDelete())).toBe(true);
    expect(await outcome(second.mayDelete())).toEqual(foreign);
  });

  test("two clones that announce at once both stop", async () => {
    const { clone, finish } = await start();
    const sync = { barrier: async () => true };
    const clones = [await clone({ sync }), await clone({ sync })];
    const results = await finish(Promise.allSettled(clones.map((each) => each.mayDelete())));
    expect(results).toMatchObject([{ status: "rejected" }, { status: "rejected" }]);
  });

  test("an owner may not delete once another cluster has adopted the store", async () => {
    const { clone, outcome } = await start();
    const [owner, other] = [await clone(), await clone()];
    await outcome(owner.advance());
    await outcome(other.adopt());
    expect(await outcome(owner.mayDelete())).toEqual(foreign);
    expect(await outcome(other.mayDelete())).toBe(true);
  });

  test("an owner may not delete by outdated metadata", async () => {
    const { clone, outcome } = await start();
    let isConnected = true;
    const owner = await clone({ sync: { barrier: async () => isConnected } });
    expect(await outcome(owner.mayDelete())).toBe(true);
    isConnected = false;
    expect(await outcome(owner.mayDelete())).toContain("out of date");
  });
});

describe("no operator is needed", () => {
  test("when brokers begin to use a store at once", async () => {
    const cluster = new TestCluster();
    cluster.brokerOptions = withStore(new MemoryObjectStore(), { retryMs: 100 });
    const ids = [1, 2, 3];
    await Promise.all(ids.map((id) => cluster.startBroker(id)));
    await cluster.time.until(() => ids.every((id) => remoteOf(cluster.broker(id)).isVerified));
    expect(JSON.stringify(cluster.log.lines)).not.toContain("object store");
  });

  test("when a backup begins while another broker writes the first generation", async () => {
    const cluster = new TestCluster();
    const store = new MemoryObjectStore();
    const slowPut = Promise.withResolvers<void>();
    const put = store.put.bind(store);
    store.put = (...parameters) => slowPut.promise.then(() => put(...parameters));
    cluster.brokerOptions = withStore(store, { retryMs: 5000 });
    await cluster.startBroker(2);
    await cluster.time.until(() => cluster.controller.image.remote.state !== null);
    await cluster.startBroker(1);
    const backup = cluster.broker(1).api.createBackup({}, call);
    await cluster.time.advance(500);
    slowPut.resolve();
    await cluster.time.advance(2000);
    expect(await backup).toMatchObject(complete);
  });

  test("after a crash between the announcement and a put that arrives late", async () => {
    const { cluster, time, store, backUp, statusOf } = await start([2, 1]);
    let late = "";
    store.onCall = ({ operation, name }) => {
      if (operation !== "put") return undefined;
      late = name;
      return "unavailable";
    };
    expect(await backUp()).toHaveProperty("error");
    cluster.killAndFence(1);
    store.onCall = null;
    await time.advance(7000);
    store.objects.set(late, new Uint8Array());
    expect(await backUp(2)).toMatchObject(complete);
    expect(statusOf(2)?.error).toBeNull();
    expect(
      [...store.objects.keys()].filter((name) => name.includes("/generations/")).length,
    ).toBeLessThan(6);
  });

  test("after the store was rolled back by a single backup", async () => {
    const { store, write, backUp, copy } = await start();
    await backUp();
    const snapshot = [...store.objects];
    await write("b=1");
    await backUp();
    store.objects.clear();
    for (const [name, bytes] of snapshot) store.objects.set(name, bytes);
    expect(await backUp()).toMatchObject(complete);
    expect((await copy()).records).toEqual(["a=1", "b=1"]);
  });

  test("after the store has lost everything but the records of a tiered topic", async () => {
    const { cluster, store, tier, backUp } = await start();
    await tier();
    await backUp();
    await cluster.shutdown(1);
    for (const name of store.objects.keys())
      if (!name.includes("/topics/")) store.objects.delete(name);
    await cluster.startBroker(1);
    expect(await backUp()).toMatchObject(complete);
    expect(await listClusterIds({ store, crc32c })).toEqual([cluster.clusterId]);
  });
});

describe("another store (I94)", () => {
  test("a broker with its own directory writes nothing, and no backup is complete", async () => {
    const { cluster, time, restart, backUp, statusOf } = await start([1, 2]);
    await cluster.at(2).produce(await cluster.topic("b", { replicas: [2] }), ["b"]);
    const other = new MemoryObjectStore();
    await restart(2, other);
    expect(statusOf(2)?.error).toContain("Check that all brokers share the store");
    const backup = await backUp();
    expect(isFailure(backup) || backup.problems.length > 0).toBe(true);
    cluster.killAndFence(1);
    await time.advance(3000);
    expect(await backUp(2)).toHaveProperty("error");
    expect(other.objects.size).toBe(0);
  });

  test("an empty directory does not replace the store of a tiered topic", async () => {
    const { store, tier, restart, write, tryUpload, upload, copy } = await start();
    await tier();
    const other = new MemoryObjectStore();
    await restart(1, other);
    await write("b=1");
    expect((await tryUpload(500))?.message).toContain("mounted");
    expect(other.objects.size).toBe(0);
    await restart(1, store);
    await upload();
    expect((await copy()).records).toEqual(["a=1", "b=1"]);
  });

  test("a new URL is accepted only for a copy of the store", async () => {
    const { clone, outcome } = await start();
    expect((await clone({ url: "s3://copy" })).isVerified).toBe(true);
    const moved = await clone({ url: "s3://new", store: new MemoryObjectStore() });
    expect(await outcome(moved.advance())).toContain("object-store forget");
    expect(await outcome(moved.adopt())).toContain("object-store forget");
  });

  test("forgetting a store needs consent for tiered records, and frees the next one", async () => {
    const { cluster, tier, restart, finish, backUp } = await start();
    await tier();
    const other = new MemoryObjectStore();
    await restart(1, other);
    const forget = (url: string, loseTieredRecords: boolean) =>
      finish(
        cluster
          .broker(1)
          .api.forgetObjectStore({ kind: "forgetObjectStore", url, loseTieredRecords }, call),
      );
    expect(await forget("s3://typo", true)).toMatchObject({ error: "INVALID_REQUEST" });
    expect(await forget("", false)).toMatchObject({ error: "POLICY_VIOLATION" });
    expect(await forget("", true)).not.toHaveProperty("error");
    expect(await backUp()).toMatchObject(complete);
    expect([...other.objects.keys()].join()).toContain(".data");
  });
});

test("a broker without the URL reports the backup's age, and disables tiering", async () => {
  const { time, tier, backUp, restart, statusOf, configure, pointer } = await start();
  await tier();
  await backUp();
  await restart(1, undefined);
  await time.advance(2000);
  expect(pointer()?.isTiered).toBe(true);
  await configure(
    { "remote.storage.enable": "false", "remote.log.delete.on.disable": "true" },
    "a",
  );
  await time.until(() => pointer()?.isTiered === false);
  expect(statusOf(1)?.error).toContain("sordini.object.store.url is not set");
  expect(statusOf(1)?.backups.completeAgeMs).toBeGreaterThan(2000);
});

test("a leader that waits for a lost store serves once the store is forgotten", async () => {
  const { cluster, time, ref, tier, restart } = await start();
  await tier();
  await restart(1, undefined);
  await recoverQuorum(cluster, cluster.controller.image);
  await time.advance(500);
  expect(await cluster.at(1).produce(ref, ["2"])).toHaveProperty("error");
  cluster.controller.run({ kind: "forgetObjectStore", url: "", loseTieredRecords: true });
  await time.advance(500);
  expect(await cluster.at(1).produce(ref, ["2"])).toMatchObject({ baseOffset: 1 });
});

test("backups keep their interval in a failover, and a failure is retried soon", async () => {
  const { cluster, time, store, configure, backups, statusOf } = await start([2, 1]);
  await configure({ "sordini.backup.interval.ms": "10000" });
  await time.advance(25_000);
  cluster.killAndFence(1);
  await time.advance(10_000);
  const times = (await backups()).map(({ createdAtMs }) => createdAtMs);
  expect(times.map((each) => Math.round((times[0]! - each) / 1000))).toEqual([0, 10, 20]);
  store.onCall = () => "unavailable";
  await time.until(() => statusOf(2)?.backups.error !== null, 10_000);
  store.onCall = null;
  await time.advance(1000);
  expect(statusOf(2)?.backups.error).toBeNull();
  expect(statusOf(2)?.backups.completeAgeMs).toBeLessThan(1000);
});

test("a backup whose first retry succeeds is never reported as failed", async () => {
  const { time, store, configure, statusOf } = await start([1]);
  let attempts = 0;
  store.onCall = ({ name }) =>
    name.endsWith(".backup") && ++attempts === 1 ? "unavailable" : undefined;
  await configure({ "sordini.backup.interval.ms": "1000" });
  await time.until(() => attempts > 1 || statusOf(1)?.backups.error !== null, 10_000);
  expect(statusOf(1)?.backups.error).toBeNull();
});

test("clusters are found without listing all of their objects", async () => {
  const store = new MemoryObjectStore({ pageLength: 2 });
  const directories = ["a/backups", "a/topics", "a-b/backups", "a0/backups", "other/data"];
  for (const each of directories)
    for (let i = 0; i < 20; i++) store.objects.set(`${each}/${i}`, new Uint8Array());
  let calls = 0;
  store.onCall = () => void calls++;
  expect(await listClusterIds({ store, crc32c })).toEqual(["a-b", "a", "a0"]);
  expect(calls).toBe(10);
});

test.each(["lacks", "cannot reach"])("a broker that %s the store is replaced", async (how) => {
  const { cluster, time, store, configure, restart, backups } = await start([3, 2, 1]);
  const own = await cluster.topic("b", { replicas: [1] });
  const unreachable = new MemoryObjectStore();
  unreachable.onCall = () => "unavailable";
  const responsible = () =>
    [2, 3].filter((id) => remoteOf(cluster.broker(id)).ownership.isResponsible);
  await restart(1, how === "lacks" ? undefined : unreachable);
  await cluster.at(1).produce(own, ["b"]);
  await configure({ "sordini.backup.interval.ms": "2000" });
  await time.advance(12_000);
  expect(responsible()).toEqual([2]);
  expect((await backups())[0]?.problems).toEqual([expect.stringContaining("b-0")]);
  await restart(1, store);
  await time.advance(8000);
  expect(responsible()).toEqual([]);
});

test("a broker that can only read the store does not interrupt its successor", async () => {
  const { cluster, time, store, restart } = await start([3, 2, 1]);
  const readOnly = new MemoryObjectStore();
  readOnly.onCall = () => "unavailable";
  readOnly.list = (...call) => store.list(...call);
  await restart(1, readOnly);
  await time.advance(12_000);
  for (let i = 0; i < 6; i++) {
    await time.advance(1000);
    expect(remoteOf(cluster.broker(2)).ownership.isResponsible).toBe(true);
  }
});
