import { execFileSync } from "node:child_process";
import { hash } from "node:crypto";
import { once } from "node:events";
import fs from "node:fs";
import { createServer, type RequestListener } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { pathToFileURL } from "node:url";
import { callOptionsFor } from "@sordini/object-storage";
import { expectListed, MemoryObjectStore, objectStoreContract } from "@sordini/storage-testing";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { parseStoreUrl } from "../src/object-store/location.ts";
import { openObjectStore } from "../src/object-store/open.ts";

const options = callOptionsFor();
const contract = Object.entries(objectStoreContract);

function failsWith(call: Promise<unknown>, kind: string, text: string) {
  return expect(call).rejects.toMatchObject({ kind, message: expect.stringContaining(text) });
}

function fileStore() {
  const root = fs.mkdtempSync(join(tmpdir(), "sordini store-"));
  onTestFinished(() => fs.rmSync(root, { recursive: true, force: true }));
  return { root, store: openObjectStore(pathToFileURL(root).href) };
}

async function s3Store(listener: RequestListener) {
  vi.stubEnv("AWS_PROFILE", undefined);
  vi.stubEnv("AWS_EC2_METADATA_DISABLED", "true");
  vi.stubEnv("AWS_ACCESS_KEY_ID", "test");
  vi.stubEnv("AWS_SECRET_ACCESS_KEY", "test");
  const server = createServer(listener).listen(0, "127.0.0.1");
  onTestFinished(() => server.close().closeAllConnections());
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  return openObjectStore(`s3://bucket/root?endpoint=http://127.0.0.1:${port}`);
}

test.each(contract)("in memory, %s", (_, run) => run(new MemoryObjectStore()));

test.each([
  ["/mnt/backups", "must be s3://"],
  ["file:backups", "absolute path"],
  ["s3://minio:9000/bucket", "begin with the bucket"],
  ["s3://bucket/a//b", "single slashes"],
  ["s3://bucket--euw1-az1--x-s3/a", "Use a general purpose bucket"],
  ["s3://point--euw1-az1--xa-s3", "Use a general purpose bucket"],
  ["s3://bucket?regoin=eu", 'unknown parameter "regoin"'],
  ["s3://bucket?endpoint=minio:9000", "https://HOST:PORT"],
  ["s3://id:hunter2/x@bucket", "must not contain credentials"],
  ["s3://bucket?endpoint=http://id:hunter2@minio", "must not contain credentials"],
  ["s3://bucket?secretAccessKey=hunter2", "must not contain credentials"],
])("the URL %s is refused", (url, message) => {
  expect(() => openObjectStore(url)).toThrow(message);
  expect(() => openObjectStore(url)).not.toThrow("hunter2");
});

test("only a URL with an endpoint defaults to path style", () => {
  expect(parseStoreUrl("s3://b")).toMatchObject({ prefix: "", pathStyle: false });
  const other = parseStoreUrl("s3://b/x/y/?endpoint=http://h");
  expect(other).toMatchObject({ prefix: "x/y/", pathStyle: true });
});

describe("file:", () => {
  test.each(contract)("%s", (_, run) => run(fileStore().store));

  test("a list has several pages", async () => {
    const { root, store } = fileStore();
    const names = ["a-b", "b", ...Array.from({ length: 1010 }, (_, index) => `a/${index}`)];
    fs.mkdirSync(join(root, "a"));
    for (const name of names) fs.writeFileSync(join(root, name), "");
    await expectListed(store, names);
  });

  test.each(["../x", "a/../../x", "/x", "a\\..\\x", ".tmp/x"])("%s is no name", async (name) => {
    const { store } = fileStore();
    await failsWith(store.put(name, [], options), "misconfigured", "no part of a name");
    await failsWith(store.list(`${name}/`, options), "misconfigured", "no part of a name");
  });

  test.each(["does not exist", "has lost its contents"])("a root that %s fails", async (text) => {
    const { root, store } = fileStore();
    const isUnmounted = text === "has lost its contents";
    if (isUnmounted) await store.put("a", [], options);
    fs.rmSync(root, { recursive: true });
    if (isUnmounted) fs.mkdirSync(root);
    await failsWith(store.put("a", [], options), "misconfigured", text);
    await failsWith(store.get("a", options), "misconfigured", text);
    await failsWith(store.list("", options), "misconfigured", text);
    await failsWith(store.delete("a", options), "misconfigured", text);
  });

  test("a file that is too large is not read", async () => {
    const { root, store } = fileStore();
    await store.put("a", [], options);
    fs.truncateSync(join(root, "a"), 2 ** 29);
    await failsWith(store.get("a", options), "corrupt", "more than the 500 MiB");
  });

  test("stale temporary files and empty directories are removed", async () => {
    const { root, store } = fileStore();
    fs.mkdirSync(join(root, ".tmp"));
    for (const name of ["old", "new"]) fs.writeFileSync(join(root, ".tmp", name), "");
    fs.utimesSync(join(root, ".tmp", "old"), 1, 1);
    await store.put("a/b/c", [], options);
    await store.delete("a/b/c", options);
    expect(fs.readdirSync(root, { recursive: true })).toEqual([".tmp", join(".tmp", "new")]);
  });

  test("a call does not time out while the calls before it make progress", async () => {
    const { store } = fileStore();
    await store.put("a", [], options);
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    const { rename } = fs.promises;
    const slow = vi.spyOn(fs.promises, "rename").mockImplementation((from, to) => {
      vi.advanceTimersByTime(0.6 * options.timeoutMs);
      return rename(from, to);
    });
    onTestFinished(() => {
      slow.mockRestore();
      vi.useRealTimers();
    });
    await Promise.all(["b", "c", "d"].map((name) => store.put(name, [], options)));
    await expectListed(store, ["a", "b", "c", "d"]);
  });

  test.runIf(process.platform !== "win32")("calls that hang leave threads free", async () => {
    const { root, store } = fileStore();
    await store.put("a", [], options);
    // Opening a named pipe blocks until it has a writer.
    execFileSync("mkfifo", [join(root, "pipe")]);
    for (let call = 0; call < 8; call++) {
      await failsWith(store.get("pipe", { timeoutMs: 5 }), "unavailable", "timed out");
    }
    await using _writer = await fs.promises.open(join(root, "pipe"), "w");
    expect(await store.get("a", options)).toHaveLength(0);
  });
});

// The nightly tier runs the contract against SeaweedFS, in tools/chaos.
describe("s3:", () => {
  test("without TLS, a large body is sent with its MD5, and again after an error", async () => {
    const seen: unknown[] = [];
    const store = await s3Store((request, response) => {
      void buffer(request).then((body) => {
        const { "x-amz-content-sha256": signed, "content-md5": md5 } = request.headers;
        const isIntact = md5 === hash("md5", body, "base64");
        seen.push([request.url?.split("?")[0], signed, isIntact, body.length]);
        response.writeHead(seen.length === 1 ? 503 : 200).end();
      });
    });
    await store.put("a", [new Uint8Array(700_000), Uint8Array.of(1)], options);
    const expected = ["/bucket/root/a", "UNSIGNED-PAYLOAD", true, 700_001];
    expect(seen).toEqual([expected, expected]);
  });

  test.each(["headers", "body"])("a timeout in the %s closes the connection", async (part) => {
    const closed: Promise<unknown>[] = [];
    const store = await s3Store((_, response) => {
      closed.push(once(response, "close"));
      if (part === "body") response.writeHead(200, { "content-length": 9 }).write("x");
    });
    while (closed.length === 0) {
      await failsWith(store.get("a", { timeoutMs: 150 }), "unavailable", "timed out");
    }
    await Promise.all(closed);
  });

  test("a response that is too large is refused before its end", async () => {
    const closed: Promise<unknown>[] = [];
    const store = await s3Store(({ url }, response) => {
      closed.push(once(response, "close"));
      if (url?.includes("list-type")) response.write(Buffer.alloc(17 * 1024 ** 2));
      else response.writeHead(200, { "content-length": 2 ** 40 }).write("x");
    });
    await failsWith(store.get("a", options), "corrupt", "more than the 500 MiB");
    await failsWith(store.list("", options), "misconfigured", "more than 16 MiB");
    expect(await Promise.all(closed)).toHaveLength(2);
  });

  test("an ordinary web server is not mistaken for an empty bucket", async () => {
    const store = await s3Store(({ url }, response) => {
      response.writeHead(url?.includes("list-type") ? 200 : 404).end("<html><p>Hello</p></html>");
    });
    await failsWith(store.get("a", options), "misconfigured", "address of an S3 API");
    await failsWith(store.list("", options), "misconfigured", "address of an S3 API");
  });
});
