import { assert } from "@sordini/base";
import type { Client } from "@sordini/client";
import { withCluster } from "../bench-cluster.ts";
import { until } from "../until.ts";
import type { Experiment } from "./experiments.ts";

export interface Broker {
  readonly nodeId: number;
  readonly pid: number;
}

export interface RunningBrokers {
  readonly client: Client;
  readonly bootstrap: string;
  /** The brokers that are also controllers come first. */
  readonly brokers: readonly Broker[];
}

const settings = { "log.retention.check.interval.ms": "5000" };

/** Calls `use` with as many brokers as the experiment's largest size, and then removes them. */
export function withBrokers<T>(
  { name, sizes }: Experiment,
  use: (running: RunningBrokers) => Promise<T>,
): Promise<T> {
  const count = Math.max(...sizes);
  return name === "one-server" ? withOneServer(count, use) : withServers(count, use);
}

function withServers<T>(count: number, use: (running: RunningBrokers) => Promise<T>): Promise<T> {
  return withCluster(
    async ({ cluster, client }) => {
      while (cluster.nodes.length < count) await cluster.addBroker();
      const brokers = cluster.nodes.map(({ nodeId, pid }) => {
        assert(pid !== undefined, "a node that has started has a process");
        return { nodeId, pid };
      });
      return use({ client, bootstrap: cluster.bootstrap, brokers });
    },
    { settings },
  );
}

/** Runs `sordini server --brokers COUNT`, whose log names the process of each broker. */
function withOneServer<T>(count: number, use: (running: RunningBrokers) => Promise<T>): Promise<T> {
  const brokers: Broker[] = [];
  const onLogLine = (_nodeId: number, line: string): void => {
    if (!line.includes("Started the process of a broker")) return;
    const { broker, pid } = JSON.parse(line) as { broker: number; pid: number };
    brokers.push({ nodeId: broker, pid });
  };
  return withCluster(
    async ({ cluster, client }) => {
      await until(`${count} brokers are serving`, async () => {
        return (await client.admin().describeCluster()).brokers.length === count;
      });
      assert(brokers.length === count, "the server has logged one process for each broker");
      return use({ client, bootstrap: cluster.bootstrap, brokers });
    },
    { brokers: 1, settings: { ...settings, "sordini.broker.count": `${count}` }, onLogLine },
  );
}
