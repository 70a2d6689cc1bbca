import { expect, test } from "vitest";
import { settingsFiles } from "../src/diff/settings/files.ts";
import { compareFiles } from "../src/diff/settings/sordini.ts";

test.each(settingsFiles)(
  "the start and a login succeed or fail as on Kafka: $name",
  async (file) => {
    expect(await compareFiles([file])).toEqual([]);
  },
);
