import { RetryAfter } from "@sordini/client";
import { topicByName } from "@sordini/metadata";
import { expect, test, vi } from "vitest";
import { orders } from "../sdk-groups/fixture.ts";
import { once, withJobs, type Work } from "./fleet.ts";

test("running jobs outlast a lost connection and a rolling restart", () =>
  withJobs(6, async (fleet, { small: { cluster }, process: clock }) => {
    const work: Work = (_, process, { signal }) =>
      process.sleep(50_000).then(() => signal.throwIfAborted());
    const { process } = fleet.start(work, { concurrency: 8, ...once });
    await fleet.started(6);
    fleet.start(work, { concurrency: 8, ...once });
    for (let ms = 0; ms < 2_000; ms++) {
      for (const nodeId of cluster.brokerIds) cluster.network.reset(process.nodeId, nodeId);
      await clock.sleep(1);
    }
    for (const nodeId of cluster.brokerIds) await fleet.restart(nodeId);
    expect(await fleet.drained()).toEqual({ starts: 6, dead: 0 });
  }));

test("jobs that end while no broker runs count afterwards", () =>
  withJobs(6, async (fleet, { small: { cluster }, process: clock }) => {
    const work: Work = (_, process) => process.sleep(3_000);
    for (let i = 0; i < 2; i++) fleet.start(work, { concurrency: 8, ...once });
    await fleet.started(6);
    for (const nodeId of cluster.brokerIds) cluster.node(nodeId).kill();
    await clock.sleep(70_000);
    for (const nodeId of cluster.brokerIds) cluster.node(nodeId).start();
    await clock.sleep(15_000);
    expect(await fleet.drained()).toEqual({ starts: 6, dead: 0 });
  }));

test("a worker without a free slot is reported as blocked only until it has reconnected", () =>
  withJobs(6, async (fleet, { small: { cluster }, process: clock }) => {
    fleet.start((_, process) => process.sleep(200_000), { concurrency: 2 });
    await fleet.started(2);
    for (const nodeId of cluster.brokerIds) cluster.node(nodeId).kill();
    await clock.sleep(20_000);
    for (const nodeId of cluster.brokerIds) cluster.node(nodeId).start();
    await clock.sleep(20_000);
    const duringOutage = fleet.blockedReports;
    expect(duringOutage).toBeGreaterThan(0);
    await clock.sleep(60_000);
    expect(fleet.blockedReports).toBe(duringOutage);
  }));

test("a worker that closes while its leader moves stores its results", () =>
  withJobs(300, async (fleet, { small: { cluster } }) => {
    const work: Work = (_, process) => process.sleep(20);
    const { client } = fleet.start(work, { concurrency: 10 });
    await fleet.started(50);
    const { partitions } = topicByName(cluster.image, orders.name) ?? {};
    const leaders = [0, 1, 2].map((partition) => partitions?.get(partition)?.leader ?? 0);
    cluster.node(Math.max(...leaders)).kill();
    await client.close();
    fleet.start(work, { concurrency: 10 });
    expect(await fleet.started(300)).toBeLessThan(10_000);
    expect(await fleet.drained()).toEqual({ starts: 300, dead: 0 });
  }));

test("jobs count although the event loop was blocked beyond their locks and timeouts", () =>
  withJobs(6, async (fleet) => {
    const work: Work = (_, process) => process.sleep(1_000).then(() => process.sleep(1_000));
    const { process } = fleet.start(work, { concurrency: 9, maxProcessingMs: 9_000, ...once });
    await fleet.started(6);
    await fleet.block(process, 70_000);
    expect(await fleet.drained()).toEqual({ starts: 6, dead: 0 });
  }));

test("a worker does not start a job whose lock expired before it read the response", () =>
  withJobs(1, async (fleet, world) => {
    const { process } = fleet.start(() => {}, {});
    await fleet.drained();
    const blocked = fleet.block(process, 70_000);
    await world.send(3);
    fleet.start(() => {}, {});
    await blocked;
    expect(await fleet.drained()).toEqual({ starts: 4, dead: 0 });
  }));

test("a success after maxProcessingMs counts, unless the signal may have caused it", () =>
  withJobs(2, async (fleet) => {
    const work: Work = (job, process, context) =>
      process.sleep(2_000).then(() => job === 1 && context.signal.aborted);
    fleet.start(work, { maxProcessingMs: 1_000, retry: { attempts: 2, backoffMs: 5_000 } });
    expect(await fleet.drained()).toEqual({ starts: 3, dead: 1 });
    expect(fleet.starts.at(-1)).toBe(1);
  }));

test.each([0, 1_000])("a job that kills its process after %i ms dies alone", (delayMs) =>
  withJobs(30, async (fleet, world) => {
    await world.create("mails");
    await world.sdk.queue("mails").addMany(Array.from({ length: 20 }, () => ({ value: "mail" })));
    let crashes = 0;
    const work: Work = async (job, process) => {
      if (delayMs > 0) await process.sleep(delayMs);
      if (job !== 0) return process.sleep(500);
      fleet.kill(process);
      crashes++;
      return world.process.sleep(500).then(deploy);
    };
    const deploy = (): void => {
      const { client, process } = fleet.start(work, { concurrency: 10, ...once });
      void client.queue("mails").run(() => process.sleep(9_000), { concurrency: 5, ...once });
    };
    deploy();
    expect(await fleet.drained()).toMatchObject({ dead: 1 });
    expect(await fleet.drained("mails")).toMatchObject({ dead: 0 });
    expect(crashes).toBe(4);
  }),
);

test.each([
  ["a rate limit", { max: 10, durationMs: 1_000 }],
  ["RetryAfter", undefined],
])("with %s, 100 jobs pass an API that allows 10 a second", (_name, rateLimit) =>
  withJobs(100, async (fleet) => {
    const calls: number[] = [];
    const onError = vi.fn<() => void>();
    const work: Work = (_, process) => {
      const nowMs = process.monotonicMs();
      if (nowMs - (calls.at(-10) ?? -Infinity) < 1_000) throw new RetryAfter(1_000);
      calls.push(nowMs);
    };
    fleet.start(work, { concurrency: 50, rateLimit, onError, ...once });
    const { starts, dead } = await fleet.drained();
    expect({ dead, hasPostponed: starts > 100 }).toEqual({ dead: 0, hasPostponed: !rateLimit });
    expect(calls).toHaveLength(100);
    expect(Math.max(...calls) - Math.min(...calls)).toBeLessThan(10_500);
    expect(onError).not.toHaveBeenCalled();
  }),
);

test.each([0, 2_000])("a conflicting queue that starts %i ms later is refused", (delayMs) =>
  withJobs(0, async (_, world) => {
    await world.create("mails");
    const refused = new Map<string, unknown>();
    const run = (topic: string, attempts: number): void =>
      void world.sdk
        .queue(topic, { group: "shop" })
        .run(() => {}, { retry: { attempts } })
        .catch((error: unknown) => refused.set(topic, error));
    run("orders", 8);
    await world.process.sleep(delayMs);
    run("mails", 3);
    await world.until(() => refused.size > 0);
    const [loser, winner] = refused.has("mails") ? ["mails", "orders"] : ["orders", "mails"];
    expect(String(refused.get(loser))).toContain("sordini config set --group shop");
    refused.clear();
    // A second deployment may change its own attempts, and equal queues may share a group.
    for (const topic of [winner, loser]) {
      run(topic, 4);
      await world.process.sleep(2_000);
    }
    expect([...refused]).toEqual([]);
  }),
);

test("a job that postpones itself by 0 ms lets the later jobs of its partition run", () =>
  withJobs(12, async (fleet) => {
    const work: Work = (job) => {
      const waits = job === 0 && new Set(fleet.starts).size < 12 && fleet.starts.length < 100;
      if (waits) throw new RetryAfter(0);
    };
    fleet.start(work, { concurrency: 1 });
    expect((await fleet.drained()).starts).toBeLessThan(100);
  }));

test("a job that succeeds after the timeout of its last attempt stays dead", () =>
  withJobs(1, async (fleet, world) => {
    fleet.start((_, process) => process.sleep(2_000), { maxProcessingMs: 1_000, ...once });
    await fleet.started(1);
    await world.process.sleep(3_000);
    expect(await fleet.drained()).toEqual({ starts: 1, dead: 1 });
  }));

test("two crashes with 100 running jobs delay the queue only briefly", () =>
  withJobs(300, async (fleet, world) => {
    const options = { concurrency: 100, ...once };
    for (const starts of [100, 200]) {
      const { process } = fleet.start((_, own) => own.sleep(60_000), options);
      await fleet.started(starts);
      fleet.kill(process);
      await world.process.sleep(6_000);
    }
    fleet.start((_, process) => process.sleep(1_000), options);
    expect(await fleet.started(500)).toBeLessThan(12_000);
    expect(await fleet.drained()).toEqual({ starts: 500, dead: 0 });
  }));
