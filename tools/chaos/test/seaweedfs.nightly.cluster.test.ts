import { randomUUID } from "node:crypto";
import { openObjectStore } from "@sordini/node-ports/object-store";
import { expectListed, objectStoreContract } from "@sordini/storage-testing";
import { hasSeaweed, Seaweed, seaweedCredentials } from "@sordini/toolkit/seaweedfs";
import { afterAll, beforeEach, describe, expect, test, vi } from "vitest";

const isInstalled = hasSeaweed();
if (!isInstalled) process.stderr.write("\nSKIPPED: the S3 tests need SeaweedFS's weed on PATH.\n");

const options = { timeoutMs: 30_000 };
const errorOf = (kind: string, text: string) => ({ kind, message: expect.stringContaining(text) });

describe.skipIf(!isInstalled)("the S3 store, against SeaweedFS", () => {
  let starting: Promise<Seaweed> | undefined;
  let server: Seaweed;
  const emptyStore = () => openObjectStore(server.urlOf(randomUUID()));
  beforeEach(async () => {
    vi.stubEnv("AWS_PROFILE", undefined);
    for (const [name, value] of Object.entries(seaweedCredentials)) vi.stubEnv(name, value);
    starting ??= Seaweed.start();
    server = await starting;
  });
  afterAll(() => server?.[Symbol.asyncDispose]());

  test.each(Object.entries(objectStoreContract))("%s", (_, run) => run(emptyStore()));

  test("a list has several pages", async () => {
    const store = emptyStore();
    const names = Array.from({ length: 1100 }, (_, index) => `t/${index % 12}/${index}`);
    for (const name of names) await store.put(name, [], options);
    await expectListed(store, names);
  });

  test("a wrong bucket is not an empty one", async () => {
    const store = openObjectStore(server.urlOf("a").replace("sordini", "mistyped"));
    const error = errorOf("misconfigured", "Create the bucket");
    await expect(store.list("", options)).rejects.toMatchObject(error);
    await expect(store.get("a", options)).rejects.toMatchObject(error);
  });

  test.each(Object.keys(seaweedCredentials))("a wrong %s is reported", async (name) => {
    vi.stubEnv(name, "wrong");
    const [store, error] = [emptyStore(), errorOf("misconfigured", name)];
    await expect(store.get("a", options)).rejects.toMatchObject(error);
    await expect(store.put("a", [new Uint8Array(4e6)], options)).rejects.toMatchObject(error);
  });

  test("an outage is temporary", async () => {
    const store = emptyStore();
    await store.put("a", [new Uint8Array(100_000)], options);
    await server.kill();
    await expect(store.get("a", options)).rejects.toMatchObject(errorOf("unavailable", "ECONN"));
    await server.restart();
    expect(await store.get("a", options)).toHaveLength(100_000);
  });
});
