import { expect, test } from "vitest";
import { settingsFiles } from "../src/diff/settings/files.ts";
import { readVerdicts } from "../src/diff/settings/kafka.ts";
import { compareValues, validateFiles } from "../src/diff/settings/sordini.ts";

test("the values that Kafka accepts in a file or in AlterConfigs are accepted", async () => {
  expect(await compareValues()).toEqual([]);
});

test("each file on which Kafka starts is valid", async () => {
  expect([...readVerdicts("files").keys()]).toEqual(settingsFiles.map(({ name }) => name));
  await validateFiles(settingsFiles);
});
