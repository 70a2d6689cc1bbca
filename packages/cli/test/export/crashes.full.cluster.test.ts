import { rmSync } from "node:fs";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { type Destination, ExportError, exportTopic } from "@sordini/export";
import { type Cluster, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, describe, expect, inject, test } from "vitest";
import { openDestination } from "../../src/export/open.ts";
import { temporaryDirectory } from "../support/temporary.ts";
import { filesIn, keysIn, keysOf, moveFiles, numbered } from "./lake.ts";
import { MemoryS3, moveObjects, s3Client, serve, useTestCredentials } from "./s3.ts";

// Stops an exporter at each operation on its destination. A user then moves the files away, and a
// second exporter, whose files end elsewhere, does the rest.

// Each batch has records of two dates, so each claim has two files.
const batches = ["a", "b", "c"].map((prefix) =>
  numbered(prefix, 3).map((record, index) => ({
    ...record,
    timestampMs: (index % 2) * 86_400_000,
  })),
);
let cluster: Cluster;
let client: Client;
let runs = 0;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, settings: { "offsets.topic.num.partitions": "1" } });
  client = new Client({ bootstrap: cluster.bootstrap });
  await client.admin().createTopics([{ name: "rides", partitions: 1 }]);
  for (const batch of batches) await client.producer().sendMany("rides", batch);
});

afterAll(async () => {
  await client?.close();
  await cluster?.close();
});

async function directory() {
  const [to, moved] = [temporaryDirectory(), temporaryDirectory()];
  return {
    to,
    moved,
    move: async () => moveFiles({ from: join(to, "rides"), to: moved }),
    staged: () => filesIn(join(to, "_sordini+export/rides/staged")),
  };
}

async function bucket() {
  useTestCredentials();
  const store = new MemoryS3();
  const [endpoint, moved] = [await serve(store.handle), temporaryDirectory()];
  return {
    to: `s3://lake?endpoint=${endpoint}`,
    moved,
    move: () => moveObjects(s3Client(endpoint), { prefix: "rides/", to: moved }),
    staged: () => [...store.uploads.keys()],
  };
}

type Around = (operation: string, call: () => Promise<unknown>) => Promise<unknown>;

/** Passes every call of a destination and of its uploads through `around`. */
function intercepted<T extends object>(target: T, around: Around): T {
  return new Proxy(target, {
    get(_, name: string) {
      const member = (target as Record<string, unknown>)[name];
      if (typeof member !== "function") return member;
      return async (...args: unknown[]) => {
        const result = await around(name, () => member.apply(target, args));
        return name === "stage" ? intercepted(result as object, around) : result;
      };
    },
  });
}

async function runExport(
  to: string,
  { fileBytes = 1e6, around = null as Around | null, retryMs = 60_000 } = {},
) {
  const { signal } = new AbortController();
  const real: Destination = await openDestination(to, { topic: "rides", signal });
  await exportTopic({
    client,
    topic: "rides",
    destination: around === null ? real : intercepted(real, around),
    format: "jsonl",
    groupPrefix: `exporters-${runs++}-`,
    fileBytes,
    maxDelayMs: 100,
    exitsAtEnd: true,
    retryMs,
    skipsDeleted: false,
    signal,
    onFile() {},
    warn() {},
  });
}

/** Two batches fill a file of this size. */
const fileBytes = 300;

const stores = [
  { kind: "directory", newStore: directory, fault: "killed" },
  { kind: "bucket", newStore: bucket, fault: "frozen" },
];

describe.each(stores)("in a $kind", ({ newStore, fault }) => {
  const faults = inject("tier") === "nightly" ? ["killed", "frozen", "not answered"] : [fault];

  test.each(faults)("an exporter is %s at each step", async (how) => {
    const operations = new Set<string>();
    for (let step = 1, isReached = true; isReached; step++) {
      const { to, moved, move, staged } = await newStore();
      let count = 0;
      const takeOver = async () => {
        await move();
        await runExport(to);
        await move();
      };
      const around: Around = async (operation, call) => {
        operations.add(operation);
        // Reads change nothing, so the faster tier does not stop at them.
        if (operation === "read" && inject("tier") !== "nightly") return call();
        if (++count >= step && how === "killed") throw new ExportError("killed");
        if (count !== step) return call();
        if (how === "frozen") return takeOver().then(call);
        await call();
        await move();
        throw new ExportError("The response was lost", { isTransient: true });
      };
      await runExport(to, { fileBytes, around }).catch((error: Error) => {
        if (error.message !== "killed") throw error;
      });
      isReached = count >= step;
      await takeOver();
      expect(keysIn(moved), `step ${step}`).toEqual(keysOf(...batches));
      expect(staged(), `step ${step}`).toEqual([]);
    }
    expect([...operations]).toEqual(expect.arrayContaining(["create", "finish", "publish"]));
  });

  test("a claimed file that was deleted stops the export, and the advice works", async () => {
    const { to, moved, move } = await newStore();
    const { signal } = new AbortController();
    const destination = await openDestination(to, { topic: "rides", signal });
    const around: Around = (operation, call) =>
      operation === "publish" ? Promise.reject(new ExportError("killed")) : call();
    await expect(runExport(to, { around })).rejects.toThrow("killed");
    const name = "claims/0000-0000000000000000";
    for (const file of await destination.listStaged()) await destination.discard(file);
    await expect(runExport(to)).rejects.toThrow(/offsets 0 to 8 of rides-0.*claims.0000-0{16}/);

    if (to.startsWith("s3:")) {
      const path = `/lake/_sordini%2Bexport/rides/${name}`;
      await fetch(new URL(to).searchParams.get("endpoint") + path, { method: "DELETE" });
    } else {
      rmSync(join(destination.paths.documents, name));
    }
    await runExport(to);
    await move();
    expect(keysIn(moved)).toEqual(keysOf(...batches));
  });
});

test("an export gives up on a full disk, although it can still read there", async () => {
  const { to, staged } = await directory();
  const full = new ExportError("The disk is full", { isTransient: true });
  const around: Around = (operation, call) =>
    operation === "append" ? Promise.reject(full) : call();
  await expect(runExport(to, { around, retryMs: 500 })).rejects.toBe(full);
  expect(staged()).toEqual([]);
});

test("a hint saves reading the chain, and is not needed", async () => {
  const { to, moved, move } = await directory();
  await runExport(to, { fileBytes: 1 });
  await move();
  const countReads = async (): Promise<number> => {
    let reads = 0;
    await runExport(to, {
      around: (operation, call) => {
        if (operation === "read") reads++;
        return call();
      },
    });
    return reads;
  };
  // These are the manifest, the hint, and the claim that does not exist yet.
  expect(await countReads()).toBe(3);
  rmSync(join(to, "_sordini+export/rides/latest"), { recursive: true });
  expect(await countReads()).toBe(3 + batches.length);
  await move();
  expect(keysIn(moved)).toEqual(keysOf(...batches));
});
