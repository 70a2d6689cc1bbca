import { expect, test } from "vitest";
import { LiveView } from "../../../src/index.ts";
import { runStreams } from "../../../src/workloads/streams/streams-run.ts";

test("one fault of each kind changes no committed result of a streams app", async () => {
  const options = {
    client: "sordini",
    recordsPerSecond: 500,
    seed: 1,
    durability: "fsync",
    historyPath: null,
    kills: 1,
  } as const;
  const report = await runStreams(options, new LiveView({ write: () => undefined }));
  expect(report).toMatchObject({
    violations: [],
    faults: { instanceKills: 6, wipes: 2, brokerKills: 2, zombies: 1, restarts: 1 },
    streams: { wrong: 0 },
  });
  expect(report.streams?.payments).toBeGreaterThan(1000);
});
