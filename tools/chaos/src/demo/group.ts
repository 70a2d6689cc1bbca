import type { Client } from "@sordini/client";
import type { Cluster } from "@sordini/testing";
import { type LiveView, progressBar } from "../support/live-view.ts";
import { type GroupVerdict, checkGroup } from "../workloads/groups/checkers.ts";
import { Group } from "../workloads/groups/group.ts";
import { findCoordinator } from "../workloads/groups/offsets-log.ts";
import { flightsTopic } from "./flights.ts";

export interface DemoGroupReport extends GroupVerdict {
  /** The time from killing a consumer until another consumer owns its partition. */
  readonly takeoverMs: number;
}

export interface DemoGroupParts {
  readonly cluster: Cluster;
  readonly client: Client;
  readonly view: LiveView;
  readonly partitions: number;
  /** The number of flights in the topic. */
  readonly total: number;
}

/** Limits each consumer, so that the demo is slow enough to watch. */
const recordsPerSecondMax = 1500;
const redrawMs = 100;

/**
 * Runs the second part of the demo, in which three consumer processes read the flights as a group.
 * It kills one consumer, adds another, and then kills the group coordinator. Throws if the group
 * does not recover.
 */
export async function runGroupDemo(parts: DemoGroupParts): Promise<DemoGroupReport> {
  const { cluster, client, view, partitions, total } = parts;
  await using group = new Group(client, {
    bootstrap: cluster.bootstrap,
    topic: flightsTopic.name,
    group: "demo",
    partitions,
    recordsPerSecondMax,
  });
  const lines = () => [
    "",
    `  flights  ${progressBar(group.processed, total)} ${group.processed} of ${total} processed`,
    `  owners   ${group.assignment}`,
  ];
  const redrawTimer = setInterval(() => view.show(lines), redrawMs);
  try {
    const takeoverMs = await injectFaults(group, parts);
    return { ...checkGroup(await group.history()), takeoverMs };
  } finally {
    clearInterval(redrawTimer);
    view.clear();
  }
}

/** Injects the faults, and returns the takeover time in milliseconds. */
async function injectFaults(group: Group, { cluster, client, view, total }: DemoGroupParts) {
  const add = () => group.add("sordini", "consumer");
  const untilFraction = (fraction: number) =>
    group.until(
      `${fraction * total} flights are processed`,
      () => group.processed >= fraction * total,
    );
  const [victim] = [add(), add(), add()];
  await group.untilBalanced();
  view.log("\nConsuming the flights with a consumer group of three processes");

  await untilFraction(0.4);
  view.log(`  kill -9 ${victim.name} after ${group.processed} flights`);
  const crash = { kind: "crash", lineup: "sordini", victim: victim.name } as const;
  const takeoverMs = await group.step(crash, () => victim.kill().then(() => group.untilBalanced()));
  view.log(`  Another consumer took over its partition after ${takeoverMs} ms`);
  const { name } = add();
  await group.untilBalanced();
  view.log(`  ${name} joined the group and was assigned a partition`);

  await untilFraction(0.6);
  const node = cluster.node(await findCoordinator(client));
  view.log(
    `  kill -9 node ${node.nodeId}, the group coordinator, after ${group.processed} flights`,
  );
  const failover = { kind: "broker", lineup: "sordini", victim: null } as const;
  await group.step(failover, () => node.kill().then(() => group.finish()));
  return takeoverMs;
}
