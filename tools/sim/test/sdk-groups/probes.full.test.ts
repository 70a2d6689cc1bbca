import { expect, test } from "vitest";
import { orders, withCluster } from "./fixture.ts";

const waiting = { isAlive: true, isReady: false };

test(
  "readiness outlasts a rebalance and a failover, and liveness outlasts an outage",
  withCluster(
    1,
    async (fixture) => {
      const { cluster } = fixture.small;
      const kinds = [{}, {}, { group: "old", groupProtocol: "classic" }] as const;
      const members = kinds.map((options) => fixture.reader(options).consumer);
      const alone = fixture.sdk.consumer();
      void alone.subscribe(orders).next();
      const queue = fixture.sdk.queue(orders);
      void queue.run(() => {});
      const consumers = [...members, alone];
      const probes = () => [...consumers, queue].map((each) => each.probe());
      for (const probe of probes()) expect(probe).toMatchObject(waiting);
      await fixture.until(() => probes().every(({ isReady }) => isReady));

      for (const consumer of consumers) consumer.pause(consumer.assignment);
      for (const options of kinds) fixture.reader(options);
      const first = fixture.coordinator;
      first.stop(() => {});
      const flapped = fixture.until(() => probes().some(({ isReady }) => !isReady), 16_000);
      await expect(flapped).rejects.toThrow("did not hold");

      const nodes = cluster.brokerIds.map((id) => cluster.node(id));
      const others = nodes.filter((node) => node !== first);
      await Promise.all(others.map((node) => new Promise<void>((resolve) => node.stop(resolve))));
      const lagsReject = () =>
        Promise.all(consumers.map((each) => expect(each.lag()).rejects.toThrow("lag is unknown")));
      await lagsReject();
      await fixture.until(() => probes().every(({ isReady }) => !isReady));
      await fixture.until(() => members.every(({ assignment }) => assignment.length === 0), 90_000);
      await lagsReject();
      for (const probe of probes()) expect(probe).toMatchObject(waiting);

      for (const node of nodes) node.start();
      await fixture.until(() => probes().every(({ isReady }) => isReady), 60_000);
    },
    300_000,
  ),
);

test(
  "a stuck handler ends liveness, and an abort does not",
  withCluster(1, async (fixture) => {
    await fixture.send(1);
    const { consumer } = fixture.service({ maxProcessingMs: 1_000 });
    await expect(consumer.run(orders, () => new Promise(() => {}))).rejects.toThrow("has taken");
    expect(consumer.probe()).toMatchObject({ isAlive: false, isReady: false });
    const stop = new AbortController();
    const ran = consumer.run(orders, () => stop.abort(), { signal: stop.signal });
    await expect(ran).rejects.toThrow("aborted");
    expect(consumer.probe()).toMatchObject(waiting);
  }),
);
