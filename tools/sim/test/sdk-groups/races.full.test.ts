import { describe, expect, test } from "vitest";
import { type Order, orders, ordersPartition, type Service, withCluster } from "./fixture.ts";
import { waitLogger } from "../wait-logger.ts";

const never = new Promise<never>(() => {});

async function microtasks(count: number): Promise<void> {
  for (let passed = 0; passed < count; passed++) await Promise.resolve();
}

describe("close", () => {
  test(
    "waits for a handler for its whole timeout, even beyond the request timeout",
    withCluster(1, async (fixture) => {
      await fixture.send(1);
      const { consumer, process } = fixture.service();
      const ran = consumer.run(orders, () => {
        void consumer.close({ timeoutMs: 60_000 });
        return process.sleep(31_000);
      });
      await ran;
      expect(await fixture.committed()).toEqual([1]);
    }),
  );

  test(
    "ends the loop within its timeout even if a hook hangs",
    withCluster(1, async (fixture) => {
      const member = fixture.reader({ onRevoked: () => never });
      await fixture.untilEachHas(1, member);
      const sinceMs = fixture.process.monotonicMs();
      void member.consumer.close({ timeoutMs: 500 });
      await expect(member.ended).rejects.toThrow("did not finish within 0.5 s");
      expect(fixture.process.monotonicMs() - sinceMs).toBeLessThan(1_000);
    }),
  );

  test(
    "does not dead-letter a record whose handler fails during the shutdown",
    withCluster(1, async (fixture) => {
      await Promise.all([fixture.send(1), fixture.create("dead")]);
      const { consumer } = fixture.service();
      const handle = () => {
        void consumer.close();
        throw new Error("the pool is closed");
      };
      await consumer.run(orders, handle, { deadLetter: "dead" });
      expect(await fixture.committed()).toEqual([0]);
    }),
  );

  test(
    "allows a running handler to seek backward",
    withCluster(1, async (fixture) => {
      await fixture.send(5);
      const { consumer } = fixture.service();
      await consumer.run(orders, async ({ offset }) => {
        if (offset < 3) return;
        void consumer.close();
        await consumer.seek({ ...ordersPartition(0), to: 1 });
      });
      expect(await fixture.committed()).toEqual([1]);
    }),
  );
});

describe("commit", () => {
  test(
    "in onAssigned does not count the loop's current record as finished",
    withCluster(2, async (fixture) => {
      const other = fixture.reader();
      const member = fixture.service({
        autoCommitMs: 1_000,
        onAssigned: (): unknown => member.consumer.commit(),
      });
      const records = member.consumer.subscribe(orders);
      const next = records.next();
      await fixture.untilEachHas(1, member, other);
      await fixture.send(2);
      const { partition } = (await next).value as Order;
      await other.consumer.close();
      await fixture.process.sleep(500);
      expect((await fixture.committed())[partition]).toBe(0);
      void records.next();
      await fixture.untilEachHas(2, member);
    }),
  );

  test(
    "without arguments does not fail for a partition that is being revoked",
    withCluster(2, async (fixture) => {
      const commits: Promise<void>[] = [];
      const member = fixture.reader({
        autoCommitMs: false,
        onRevoked: (): unknown =>
          commits.push(microtasks(commits.length).then(() => member.consumer.commit())),
      });
      for (let round = 1; round <= 10; round++) {
        await fixture.untilEachHas(2, member);
        await fixture.send(2);
        await fixture.until(() => new Set(fixture.seen).size === 2 * round);
        await fixture.reader({ stopAtEnd: true }).ended;
        await expect(commits[round - 1]).resolves.toBeUndefined();
      }
    }),
  );
});

test(
  "a seek and a concurrent next() commit consistently, whatever their order",
  withCluster(1, async (fixture) => {
    await fixture.send(10);
    const { consumer } = fixture.service({ autoCommitMs: 1_000 });
    const records = consumer.subscribe(orders);
    await records.next();
    for (let lead = -5; lead < 5; lead++) {
      await consumer.seek({ ...ordersPartition(0), to: 5 });
      await records.next();
      await records.next();
      const [, next] = await Promise.all([
        microtasks(lead).then(() => consumer.seek({ ...ordersPartition(0), to: 0 })),
        microtasks(-lead).then(() => records.next()),
      ]);
      await consumer.commit();
      expect(await fixture.committed()).toEqual([(next.value as Order).offset === 0 ? 1 : 0]);
    }
  }),
);

test(
  "a revocation never leaves the position past a record that the loop has not received",
  withCluster(1, async (fixture) => {
    await fixture.send(10);
    const positions: unknown[] = [];
    const { consumer }: Service = fixture.service({
      autoCommitMs: 1_000,
      onRevoked: () => positions.push(consumer.position(ordersPartition(0))),
    });
    const records = consumer.subscribe(orders);
    await records.next();
    await records.next();
    // The third record leaves the buffer at once, and is revoked on its way to the loop.
    const [third] = await Promise.all([records.next(), consumer.close()]);
    expect(third.done).toBe(true);
    expect(positions).toEqual([2]);
  }),
);

test(
  "a hanging hook is reported, and the member then loses its partitions",
  withCluster(1, async (fixture) => {
    await fixture.send(1);
    const reports: string[] = [];
    const stuck = fixture.reader({
      maxProcessingMs: 4_000,
      onAssigned: () => never,
      logger: waitLogger((message) => reports.push(message)),
    });
    const ended = stuck.ended.catch((error: unknown) => error);
    await fixture.untilEachHas(1, stuck);
    fixture.reader();
    await fixture.until(() => fixture.seen.length === 1);
    expect(await ended).toMatchObject({ code: "PROCESSING_TIMED_OUT" });
    expect(reports).toEqual([expect.stringContaining("onAssigned")]);
  }),
);
