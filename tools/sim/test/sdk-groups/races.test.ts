import { describe, expect, test } from "vitest";
import { type Order, orders, place, scene } from "./fixture.ts";

const never = new Promise<never>(() => {});

async function microtasks(count: number): Promise<void> {
  for (let passed = 0; passed < count; passed++) await Promise.resolve();
}

describe("close", () => {
  test(
    "waits for a handler as long as it is told to, also longer than for a request",
    scene(1, async (shop) => {
      await shop.send(1);
      const { consumer, process } = shop.service();
      const ran = consumer.run(orders, () => {
        void consumer.close({ timeoutMs: 60_000 });
        return process.sleep(31_000);
      });
      await ran;
      expect(await shop.committed()).toEqual([1]);
    }),
  );

  test(
    "ends the loop in its time although a hook hangs",
    scene(1, async (shop) => {
      const member = shop.reader({ onRevoked: () => never });
      await shop.untilEachHas(1, member);
      const sinceMs = shop.process.monotonicMs();
      void member.consumer.close({ timeoutMs: 500 });
      await expect(member.ended).rejects.toThrow("did not finish within 0.5 s");
      expect(shop.process.monotonicMs() - sinceMs).toBeLessThan(1_000);
    }),
  );

  test(
    "makes no dead letter of a record whose handler fails because the program ends",
    scene(1, async (shop) => {
      await Promise.all([shop.send(1), shop.create("dead")]);
      const { consumer } = shop.service();
      const handle = () => {
        void consumer.close();
        throw new Error("the pool is closed");
      };
      await consumer.run(orders, handle, { deadLetter: "dead" });
      expect(await shop.committed()).toEqual([0]);
    }),
  );

  test(
    "lets a handler that it waits for go back",
    scene(1, async (shop) => {
      await shop.send(5);
      const { consumer } = shop.service();
      await consumer.run(orders, async ({ offset }) => {
        if (offset < 3) return;
        void consumer.close();
        await consumer.seek({ ...place(0), to: 1 });
      });
      expect(await shop.committed()).toEqual([1]);
    }),
  );
});

describe("commit", () => {
  test(
    "in onAssigned does not take the record that the loop is at for finished",
    scene(2, async (shop) => {
      const other = shop.reader();
      const member = shop.service({ onAssigned: (): unknown => member.consumer.commit() });
      const records = member.consumer.subscribe(orders);
      const next = records.next();
      await shop.untilEachHas(1, member, other);
      await shop.send(2);
      const { partition } = (await next).value as Order;
      await other.consumer.close();
      await shop.process.sleep(500);
      expect((await shop.committed())[partition]).toBe(0);
      void records.next();
      await shop.untilEachHas(2, member);
    }),
  );

  test(
    "of all that is finished does not fail for a partition that goes in the same moment",
    scene(2, async (shop) => {
      const commits: Promise<void>[] = [];
      const member = shop.reader({
        autoCommitMs: false,
        onRevoked: (): unknown =>
          commits.push(microtasks(commits.length).then(() => member.consumer.commit())),
      });
      for (let round = 1; round <= 10; round++) {
        await shop.untilEachHas(2, member);
        await shop.send(2);
        await shop.until(() => new Set(shop.seen).size === 2 * round);
        await shop.reader({ stopAtEnd: true }).ended;
        await expect(commits[round - 1]).resolves.toBeUndefined();
      }
    }),
  );
});

test(
  "a seek is followed by its record, in whichever moment the next one is asked for",
  scene(1, async (shop) => {
    await shop.send(10);
    const { consumer } = shop.service();
    const records = consumer.subscribe(orders);
    await records.next();
    for (let lead = -5; lead < 5; lead++) {
      await consumer.seek({ ...place(0), to: 5 });
      await records.next();
      await records.next();
      const [, next] = await Promise.all([
        microtasks(lead).then(() => consumer.seek({ ...place(0), to: 0 })),
        microtasks(-lead).then(() => records.next()),
      ]);
      await consumer.commit();
      expect(await shop.committed()).toEqual([(next.value as Order).offset === 0 ? 1 : 0]);
    }
  }),
);

test(
  "a hook that hangs is told of, and then costs the member its place",
  scene(1, async (shop) => {
    await shop.send(1);
    const told: string[] = [];
    const stuck = shop.reader({
      maxProcessingMs: 4_000,
      onAssigned: () => never,
      onWaiting: ({ message }) => told.push(message),
    });
    const ended = stuck.ended.catch((error: unknown) => error);
    await shop.untilEachHas(1, stuck);
    shop.reader();
    await shop.until(() => shop.seen.length === 1);
    expect(await ended).toMatchObject({ code: "PROCESSING_TIMED_OUT" });
    expect(told).toEqual([expect.stringContaining("onAssigned")]);
  }),
);
