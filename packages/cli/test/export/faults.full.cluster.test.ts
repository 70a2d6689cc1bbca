import { join } from "node:path";
import { expect, inject, test } from "vitest";
import { temporaryDirectory } from "../support/temporary.ts";
import { exportUnderFaults } from "./faults.ts";
import { moveFiles } from "./lake.ts";
import { MemoryS3, moveObjects, s3Client, serve, useTestCredentials } from "./s3.ts";

const rounds = 4 * inject("runsFactor");

test("two exporters under faults write each record once to a directory", async () => {
  const lake = temporaryDirectory();
  const move = async (to: string) => moveFiles({ from: join(lake, "rides"), to });
  const result = await exportUnderFaults({ format: "jsonl", to: lake, move, rounds });
  expect(result.wrong).toEqual([]);
});

test("two exporters under faults write each record once to a failing bucket", async () => {
  useTestCredentials();
  const { handle: store } = new MemoryS3();
  const client = s3Client(await serve(store));
  const move = (to: string) => moveObjects(client, { prefix: "rides/", to });
  const run = { format: "parquet", to: "s3://lake", store, move, rounds } as const;
  const result = await exportUnderFaults(run);
  expect(result.wrong).toEqual([]);
  expect(result.storeFaults).toBeGreaterThan(0);
});
