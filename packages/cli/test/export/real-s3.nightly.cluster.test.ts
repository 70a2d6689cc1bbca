import { spawn, spawnSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { CreateBucketCommand } from "@aws-sdk/client-s3";
import { expect, onTestFinished, test } from "vitest";
import { temporaryDirectory } from "../support/temporary.ts";
import { exportUnderFaults } from "./faults.ts";
import * as s3 from "./s3.ts";

const hasMinio = spawnSync("minio", ["--version"]).status === 0;
/** A server that speaks plain HTTP and has the bucket `lake`, with AWS_ACCESS_KEY_ID and so on. */
const givenEndpoint = process.env["TEST_S3_ENDPOINT"];

async function startMinio(): Promise<string> {
  s3.useTestCredentials();
  const directory = temporaryDirectory();
  const env = {
    PATH: process.env["PATH"],
    HOME: directory,
    MINIO_ROOT_USER: s3.credentials.accessKeyId,
    MINIO_ROOT_PASSWORD: s3.credentials.secretAccessKey,
    MINIO_BROWSER: "off",
    MINIO_UPDATE: "off",
  };
  const address = `127.0.0.1:${await freePort()}`;
  const line = ["server", `${directory}/data`, "--address", address];
  const minio = spawn("minio", line, { env, stdio: "ignore" });
  const exited = once(minio, "exit");
  onTestFinished(async () => {
    minio.kill("SIGKILL");
    await exited;
  });
  const client = s3.s3Client(`http://${address}`);
  await expect.poll(() => client.send(new CreateBucketCommand({ Bucket: "lake" }))).toBeDefined();
  return `http://${address}`;
}

async function freePort(): Promise<number> {
  await using server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  return (server.address() as AddressInfo).port;
}

test.skipIf(!hasMinio && givenEndpoint === undefined)(
  "two exporters under faults write each record once to a real S3 server " +
    "(needs minio on the PATH, or TEST_S3_ENDPOINT)",
  async ({ annotate }) => {
    const endpoint = givenEndpoint ?? (await startMinio());
    const [client, prefix] = [s3.s3Client(endpoint), randomUUID()];
    const { wrong, ...counts } = await exportUnderFaults({
      format: "parquet",
      to: `s3://lake/${prefix}`,
      store: s3.forwardTo(endpoint),
      move: (to) => s3.moveObjects(client, { prefix: `${prefix}/rides/`, to }),
      rounds: 20,
    });
    await annotate(JSON.stringify(counts));
    expect(wrong).toEqual([]);
  },
);

test("the randomized test notices a store that lets a claim be overwritten", async () => {
  s3.useTestCredentials();
  const { handle } = new s3.MemoryS3();
  const client = s3.s3Client(await s3.serve(handle));
  const { wrong, records } = await exportUnderFaults({
    format: "jsonl",
    to: "s3://lake",
    store: async (request) => {
      // The markers stay, because an exporter that misses one stops before the files are compared.
      if (request.method === "DELETE") return { status: 204 };
      return handle(/claims/.test(request.url) ? { ...request, headers: {} } : request);
    },
    move: (to) => s3.moveObjects(client, { prefix: "rides/", to }),
    rounds: 20,
  });
  expect(wrong.length).toBeGreaterThan(0);
  expect(wrong.length).toBeLessThan(records);
});
