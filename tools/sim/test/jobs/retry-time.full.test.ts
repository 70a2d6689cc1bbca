import { RetryAfter } from "@sordini/client";
import { expect, test } from "vitest";
import { threeBrokers, withQueue } from "./job-cluster.ts";

test.each([
  ["far ahead", 30 * 86_400_000],
  ["a little behind", -5_000],
])("a stored retry allows for a late heartbeat if the leader's clock is %s", (_, wallOffsetMs) =>
  withQueue({ shape: threeBrokers }, async ({ process, queue, until, leader, add }) => {
    const delayMs = 20_000;
    const startsMs: number[] = [];
    await add("job");
    const first = leader();
    (first.process as typeof process).clock = { rate: 1, wallOffsetMs };
    const running = queue.run((_job, { attempt }) => {
      startsMs.push(process.monotonicMs());
      if (attempt === 1) throw new RetryAfter(delayMs);
    });
    await until(() => startsMs.length === 1);
    await process.sleep(2_000);
    first.kill();
    await until(() => startsMs.length === 2);
    await Promise.all([queue.close(), running]);
    const [firstMs = 0, secondMs = 0] = startsMs;
    // The margin is one second, less the actual delay of a heartbeat.
    expect(secondMs - firstMs).toBeGreaterThan(delayMs + 900);
    expect(secondMs - firstMs).toBeLessThan(delayMs + 2_000);
  }),
);
