import { expect, test } from "vitest";
import { type GroupFixture, withCluster } from "../sdk-groups/fixture.ts";
import { counts, runs, start } from "./instance-fixture.ts";

/** Checks that the counts of each digit are 1, 2, 3 and so on, up to a tenth of `total`. */
async function expectExactCounts(f: GroupFixture, total: number): Promise<void> {
  await f.process.sleep(3_000);
  const byDigit = new Map<string | null, (number | null)[]>();
  const consumer = f.sdk.consumer({ from: "earliest", stopAtEnd: true });
  for await (const { key, value } of consumer.subscribe(counts)) {
    byDigit.set(key, [...(byDigit.get(key) ?? []), value]);
  }
  const expected = Array.from({ length: total / 10 }, (_, index) => index + 1);
  expect([...byDigit.values()]).toEqual(Array.from({ length: 10 }, () => expected));
}

test.each([0, 8])("a standby takes over within a second of a kill after %i ms", (delayMs) =>
  withCluster(2, async (f) => {
    await f.create(counts.name);
    const [survivor, victim] = [await start(f, "a"), await start(f, "b")];
    await f.until(() => runs(survivor.app, 2) && runs(victim.app, 2));
    await f.send(100);
    await f.until(() => survivor.app.counts.processed + victim.app.counts.processed === 200);
    // A new transaction coordinator gives producers a longer grace period at first.
    await f.process.sleep(3_000);
    await f.send(100);
    await f.process.sleep(delayMs);
    victim.process.kill();
    f.small.cluster.network.ended(victim.process, "reset");
    const tookMs = await f.until(() => runs(survivor.app, 4));
    expect(tookMs).toBeLessThan(1_000);
    await expectExactCounts(f, 200);
  })(),
);

test(
  "an app resumes within 30 s after its instance has died with its coordinators",
  withCluster(
    2,
    async (f) => {
      const { cluster } = f.small;
      await f.create(counts.name);
      const victim = await start(f, "a");
      await f.until(() => runs(victim.app, 4));
      const hasOpenTransaction = async () => {
        await f.process.sleep(100);
        return (await f.sdk.admin().listTransactions()).some(({ state }) => state === "Ongoing");
      };
      await f.send(100);
      for (victim.process.pause(); !(await hasOpenTransaction()); victim.process.pause()) {
        victim.process.resume();
        await f.process.sleep(1);
      }
      const brokers = cluster.brokerIds.map((nodeId) => cluster.node(nodeId));
      for (const broker of brokers) cluster.kill(broker);
      victim.process.kill();
      cluster.network.ended(victim.process, "reset");
      for (const broker of brokers) broker.start();
      const restartMs = f.process.monotonicMs();
      const { app } = await start(f, "b");
      await f.until(() => runs(app, 4), 30_000);
      await expectExactCounts(f, 100);
      expect(f.process.monotonicMs() - restartMs).toBeLessThan(35_000);
    },
    120_000,
  ),
);

test(
  "results stay exact if a broker is killed, and an idle app stops committing",
  withCluster(2, async (f) => {
    await f.create(counts.name);
    const { app } = await start(f, "a");
    await f.until(() => runs(app, 4));
    await f.send(100);
    f.small.cluster.kill(f.small.cluster.node(f.small.cluster.brokerIds[0] as number));
    await f.send(100);
    await f.until(() => app.counts.processed === 400);
    await expectExactCounts(f, 200);
    // Each commit replaces this object.
    const before = app.counts;
    await f.process.sleep(3_000);
    expect(app.counts).toBe(before);
    await app.close();
  }),
);

test(
  "an app whose offsets are gone stops, instead of counting its records twice",
  withCluster(2, async (f) => {
    await f.create(counts.name);
    const first = await start(f, "a");
    await f.send(20);
    await f.until(() => first.app.counts.processed === 40);
    await first.app.close();
    await f.sdk.admin().deleteGroups(["counter"]);
    const stopped = start(f, "b").then(({ app }) => app.stopped);
    await expect(stopped).rejects.toMatchObject({ code: "MISSING_OFFSETS" });
    await expectExactCounts(f, 20);

    // The offsets in the message continue exactly, even if records have arrived since.
    await f.send(10);
    const message = String(await stopped.catch((error: Error) => error.message));
    expect(message).toContain("continue exactly");
    const offsets = Array.from(message.matchAll(/(\S+),(\d+),(\d+)/g), (match) => ({
      topic: match[1] as string,
      partition: Number(match[2]),
      offset: Number(match[3]),
    }));
    await f.sdk.admin().resetGroupOffsets("counter", { offsets });
    const { app } = await start(f, "c");
    await f.until(() => app.counts.processed === 20);
    await expectExactCounts(f, 30);
    await app.close();
  }),
);
