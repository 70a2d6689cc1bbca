import { expect, onTestFinished, test, vi } from "vitest";
import { startCluster } from "../src/cluster.ts";

test("warns about a mistyped setting and suggests the correct name", async () => {
  const warn = vi.spyOn(process, "emitWarning").mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  await using _ = await startCluster({ brokers: 1, settings: { "num.partitons": "6" } });
  await expect
    .poll(() => warn.mock.lastCall?.[0])
    .toMatch(/^node 1: unknown setting num\.partitons \(.+\); did you mean num\.partitions\?$/);
});
