import { openObjectStore } from "@sordini/node-ports/object-store";
import { callOptionsFor, listAll } from "@sordini/object-storage";
import { objectStoreContract } from "@sordini/storage-testing";
import { beforeEach, describe, expect, test } from "vitest";
import { openDestination } from "../../src/export/open.ts";
import { MemoryS3, type S3Handler, serve, useTestCredentials } from "./s3.ts";

beforeEach(() => useTestCredentials());

const urlOf = async (handler: S3Handler) => `s3://lake/p?endpoint=${await serve(handler)}`;
const open = (url: string) =>
  openDestination(url, { topic: "t", signal: new AbortController().signal });

/** Returns a bucket whose one file comes after three pages of delete markers. */
function agedBucket(): MemoryS3 {
  const bucket = new MemoryS3();
  for (let index = 0; index < 3000; index++) bucket.deleteMarkers.add(`p/t/deleted-${index}`);
  bucket.objects.set("p/t/file", Buffer.of(1));
  return bucket;
}

describe("the object store", () => {
  test.each(Object.entries(objectStoreContract))("%s", async (_, run) => {
    await run(openObjectStore(await urlOf(new MemoryS3().handle)));
  });

  test("follows empty pages, each in a call with its own timeout", async () => {
    const store = openObjectStore(await urlOf(agedBucket().handle));
    expect(await store.list("t/", callOptionsFor())).toMatchObject({ objects: [], hasMore: true });
    expect(await Array.fromAsync(listAll(store, "t/"))).toEqual([{ name: "t/file", sizeBytes: 1 }]);
  });
});

describe("an export", () => {
  test("finds a file behind empty pages", async () => {
    const destination = await open(await urlOf(agedBucket().handle));
    expect([await destination.hasFile(), await destination.hasFile("d")]).toEqual([true, false]);
  });

  test("lists more than a page of uploads", async () => {
    const bucket = new MemoryS3();
    for (let id = 0; id < 1001; id++) bucket.uploads.set(`u${id}`, { key: "p/t/a", parts: [] });
    expect(await (await open(await urlOf(bucket.handle))).listStaged(["a"])).toHaveLength(1001);
  });

  test("refuses a directory bucket", async () => {
    await expect(open("s3://lake--euw1-az1--x-s3")).rejects.toThrow("general purpose bucket");
  });
});
