import { expect, onTestFinished, test, vi } from "vitest";
import { guardedLogger } from "../src/options/logger.ts";
import { clientWithClock } from "./fake/client-with-clock.ts";
import { FakeCluster } from "./fake/fake-cluster.ts";

test("without a logger, a client prints one line a minute, and none for a short wait", async () => {
  const warn = vi.spyOn(console, "warn").mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  using cluster = await FakeCluster.start(1);
  cluster.createTopic("t", 1);
  cluster.onProduce = () => "ignore";
  const { client, passTime } = clientWithClock({ bootstrap: cluster.bootstrap });
  const sends = [1_000, 2_000].map((batchBytes) =>
    client.producer({ batchBytes }).send("t", { value: "x" }),
  );
  const ended = Promise.allSettled(sends);
  await expect.poll(() => cluster.broker(0).requestCount).toBe(2);
  passTime(7_000);
  expect(warn).not.toHaveBeenCalled();
  passTime(50_000);
  expect(warn.mock.calls).toEqual([[expect.stringContaining(cluster.bootstrap)]]);
  passTime(30_000);
  expect(warn).toHaveBeenCalledTimes(2);
  await client.close({ timeoutMs: 0 });
  await ended;
});

test("a series of retries is logged once, without a stack trace", () => {
  const debug = vi.fn<() => void>();
  const log = guardedLogger({ debug, info() {}, warn() {} }, { monotonicMs: () => 0 });
  for (const attempt of [1, 2]) log.debug({ attempt, err: new Error("refused") }, "Retrying");
  expect(debug.mock.calls).toEqual([[{ attempt: 1, reason: "refused" }, "Retrying"]]);
});
