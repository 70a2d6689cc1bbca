import { mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type * as Sdk from "@sordini/client";
import type * as Testing from "@sordini/testing";
import { Kafka, logLevel } from "kafkajs";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { buildProduct } from "../src/build.ts";
import { installedDirectory, root } from "../src/checkout.ts";
import * as products from "../src/products.ts";
import { buildTesting } from "../src/standalone.ts";
import { UserShell } from "./user-shell.ts";

// These tests cover what bundling can break: code that is loaded lazily or located by its path.
// They need no registry. tarballs.packed.test.ts installs the actual tarballs.

let directory: string;
let sdk: typeof Sdk;
let testing: typeof Testing;
let cluster: Testing.Cluster;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "sordini-build-"));
  const load = createRequire(import.meta.url); // This bypasses vitest's module loader.
  testing = load(await buildTesting(directory)) as typeof Testing;
  await buildProduct(products.client, join(directory, "client"));
  symlinkSync(installedDirectory(""), join(directory, "client/node_modules"));
  sdk = load(join(directory, "client")) as typeof Sdk;
  cluster = await testing.startCluster({
    brokers: 1,
    http: true,
  });
});
afterAll(async () => {
  await cluster?.close();
  rmSync(directory, { recursive: true });
});

test.each(["lz4", "zstd"] as const)("a worker thread validates a large %s batch", async (name) => {
  await using client = new sdk.Client({ bootstrap: cluster.bootstrap });
  await client.admin().createTopics([{ name, partitions: 1 }]);
  const sent = client.producer({ compression: name }).send(name, { value: "x".repeat(400_000) });
  expect(await sent).toMatchObject({ offset: 0 });
});

test("the Kafka listener is loaded for its first client", async () => {
  const admin = new Kafka({ brokers: [cluster.bootstrap], logLevel: logLevel.NOTHING }).admin();
  onTestFinished(() => admin.disconnect());
  await admin.connect();
  expect((await admin.describeCluster()).brokers).toHaveLength(1);
});

test("the HTTP listener and the metrics are loaded", async () => {
  const response = await fetch(`${cluster.node(1).httpUrl}/metrics`);
  expect(await response.text()).toContain("nodejs_eventloop_lag_p99_seconds");
});

test("a server that is killed right after starting has already cached its bytecode", async () => {
  const cache = join(directory, "compile-cache");
  const launcher = ["env", `NODE_COMPILE_CACHE=${cache}`];
  await (await testing.startCluster({ brokers: 1, launcher })).close();
  expect(readdirSync(cache, { recursive: true }).length).toBeGreaterThan(10);
});

test("the CLI connects to the cluster", () => {
  const command = ["node_modules/sordini/lib/sordini.js", "-b", cluster.bootstrap];
  const { stdout } = new UserShell(directory).run("node", ...command, "cluster", "info");
  expect(stdout).toContain(cluster.bootstrap.split(":")[1]);
});

test("AWS's SDK is loaded for an S3 store, and by no static import", () => {
  const lib = join(directory, "node_modules/sordini/lib");
  const importersOf = (chunk: string) => {
    const staticImport = new RegExp(String.raw`^(const \S+ = )?require\("\./${chunk}`, "m");
    const importsIt = (file: string) => staticImport.test(readFileSync(join(lib, file), "utf8"));
    return readdirSync(lib).filter(importsIt);
  };
  // An export to a bucket needs the SDK too, and is itself loaded on demand.
  expect(importersOf("s3-driver")).toEqual(["bucket-chunk.js"]);
  expect(importersOf("bucket-chunk")).toEqual([]);
  const login = ["AWS_ACCESS_KEY_ID=a", "AWS_SECRET_ACCESS_KEY=b"];
  const url = "s3://bucket?endpoint=http://127.0.0.1:1";
  const command = ["node", join(lib, "sordini.js"), "dev", "--object-store", url];
  const { stderr } = new UserShell(directory).run("env", ...login, ...command);
  expect(stderr).toContain("ECONNREFUSED");
});

test.each(["rsa.jks", "ec.jks", "rsa.p12"])("the CLI reads the key store %s", (name) => {
  const shell = new UserShell(directory);
  const properties = [
    "security.protocol=SSL",
    `ssl.keystore.location=${root}/packages/security/testdata/tls/keytool-${name}`,
    "ssl.keystore.password=store-secret",
    "ssl.key.password=key-secret",
  ];
  shell.write("client.properties", properties.join("\n"));
  const command = ["node_modules/sordini/lib/sordini.js", "-b", cluster.bootstrap, "topic", "list"];
  const { stderr } = shell.run("node", ...command, "--command-config", "client.properties");
  // The listener has no TLS, so the command fails, but only after it has read the store.
  expect(stderr).toContain("its listener does not use TLS");
});

test("the server contains one copy of node-forge", () => {
  const licenses = join(directory, "node_modules/sordini/THIRD-PARTY-LICENSES");
  expect(readFileSync(licenses, "utf8").match(/^node-forge /gm)).toHaveLength(1);
});

test.each(["client", "node_modules/sordini"])(
  "%s contains no path of the build machine",
  (built) => {
    const lib = join(directory, built, "lib");
    const namesRoot = (file: string) => readFileSync(join(lib, file)).includes(`${root}/packages`);
    expect(readdirSync(lib).filter(namesRoot)).toEqual([]);
  },
);

test("the SDK contains none of the libraries for key stores, tokens and certificates", () => {
  const licenses = readFileSync(join(directory, "client/THIRD-PARTY-LICENSES"), "utf8");
  expect(licenses).not.toMatch(/^(jks-js|node-forge|jose|@peculiar\/\S+) /m);
});

test("the SDK's main entry loads no code for schema formats", () => {
  const lib = join(directory, "client/lib");
  const files = new Set(["index.js"]);
  for (const file of files) {
    const code = readFileSync(join(lib, file), "utf8");
    expect(code).not.toMatch(/RE2JS|\bAjv\b|@bufbuild|parseAvro/);
    for (const [, name] of code.matchAll(/^(?:const \S+ = )?require\("\.\/(.+)"\);$/gm))
      files.add(name as string);
  }
  expect(files.size).toBeGreaterThan(1);
});

test("the licenses of bundled libraries are included", () => {
  const text = readFileSync(join(directory, "node_modules/sordini/THIRD-PARTY-LICENSES"), "utf8");
  expect(text).toMatch(/^pino \S+ \(MIT\)\n\nThe MIT License/m);
});
