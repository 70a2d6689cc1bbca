import fs from "node:fs";
import { join } from "node:path";
import { Client } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import { expect, test } from "vitest";
import { runInProcess } from "../support/console.ts";
import { temporaryDirectory } from "../support/temporary.ts";
import { filesIn, keysIn, keysOf, moveFiles, numbered } from "./lake.ts";

test("each committed record is exported once, also if files are moved away", async () => {
  const settings = { "offsets.topic.num.partitions": "1" };
  await using cluster = await startCluster({ brokers: 1, settings });
  await using client = new Client({ bootstrap: cluster.bootstrap });
  await client.admin().createTopics([{ name: "rides", partitions: 3 }]);
  const [lake, moved] = [join(temporaryDirectory(), "lake"), temporaryDirectory()];
  const line = ["export", "rides", "--to", lake, "--exit-at-end"];
  const run = () => runInProcess(line, cluster);

  const [first, second] = [numbered("a", 30), numbered("b", 20)];
  await client.producer().sendMany("rides", first);
  const result = await run();
  expect(result).toMatchObject({ exitCode: 0, stderr: "" });
  expect(result.stdout).toContain("Exported 30 records in 3 files.");
  const files = filesIn(join(lake, "rides"));
  expect(files[0]).toMatch(/rides.record_date=\d{4}-\d\d-\d\d.0000-0000000000000000\.jsonl$/);
  fs.writeFileSync(join(lake, "plain"), "");
  expect(fs.statSync(files[0] ?? "").mode).toBe(fs.statSync(join(lake, "plain")).mode);
  moveFiles({ from: join(lake, "rides"), to: moved });

  const transaction = await client.producer({ transactionalId: "loader" }).transaction();
  await transaction.sendMany("rides", numbered("aborted", 10));
  await transaction.abort();
  await client.producer().sendMany("rides", second);
  expect(await run()).toMatchObject({ exitCode: 0, stderr: "" });
  expect((await run()).stdout).toBe("Exported 0 records in 0 files.\n");

  expect(keysIn(moved)).toEqual(keysOf(first));
  expect(keysIn(join(lake, "rides"))).toEqual(keysOf(second));
  const ends = await client.admin().listOffsets(["rides"], "latest");
  const [listed] = await client.admin().listGroups();
  const committed = await client.admin().listGroupOffsets(listed?.group ?? "");
  expect(committed.map(({ offset }) => offset)).toEqual(ends.map(({ offset }) => offset));
});
