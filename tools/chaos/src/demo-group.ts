import type { Client } from "@sordini/client";
import type { Cluster } from "@sordini/testing";
import { flightsTopic } from "./flights.ts";
import { Group } from "./groups/group.ts";
import { type GroupVerdict, judgeGroup } from "./groups/judges.ts";
import { findCoordinator } from "./groups/offsets-log.ts";
import { type LiveView, progressBar } from "./live-view.ts";

export interface DemoGroupReport extends GroupVerdict {
  /** From the kill of a consumer until another one owns its partition. */
  readonly takeoverMs: number;
}

export interface DemoGroupParts {
  readonly cluster: Cluster;
  readonly client: Client;
  readonly view: LiveView;
  readonly partitions: number;
  /** Flights in the topic. */
  readonly total: number;
}

/** Of each consumer: slow enough to watch. */
const recordsPerSecondMax = 1500;
const redrawMs = 100;

/**
 * The demo's second act: three consumer processes share the flights. One is killed, another one
 * added, then the broker that coordinates them is killed. Throws when the group does not recover.
 */
export async function runGroupAct(parts: DemoGroupParts): Promise<DemoGroupReport> {
  const { cluster, client, view, partitions, total } = parts;
  await using group = new Group(client, {
    ...{ bootstrap: cluster.bootstrap, topic: flightsTopic.name, group: "demo" },
    ...{ partitions, recordsPerSecondMax },
  });
  const lines = () => [
    "",
    `  flights  ${progressBar(group.processed, total)} ${group.processed} of ${total} processed`,
    `  owners   ${group.assignment}`,
  ];
  const drawing = setInterval(() => view.show(lines), redrawMs);
  try {
    const takeoverMs = await play(group, parts);
    return { ...judgeGroup(await group.history()), takeoverMs };
  } finally {
    clearInterval(drawing);
    view.clear();
  }
}

/** Resolves to the takeover in milliseconds. */
async function play(group: Group, { cluster, client, view, total }: DemoGroupParts) {
  const add = () => group.add("sordini", "consumer");
  const untilShare = (share: number) =>
    group.until(`${share * total} flights are processed`, () => group.processed >= share * total);
  const [victim] = [add(), add(), add()];
  await group.untilBalanced();
  view.tell("a group of three consumer processes reads the flights, a partition each");

  await untilShare(0.4);
  view.tell(`${group.processed} processed: kill -9 ${victim.name}`);
  const crash = { kind: "crash", lineup: "sordini", victim: victim.name } as const;
  const takeoverMs = await group.step(crash, () => victim.kill().then(() => group.untilBalanced()));
  view.tell(`another consumer has its partition, ${takeoverMs} ms later`);
  const { name } = add();
  await group.untilBalanced();
  view.tell(`${name} joins and gets a partition`);

  await untilShare(0.6);
  const node = cluster.node(await findCoordinator(client));
  view.tell(`${group.processed} processed: kill -9 node ${node.nodeId}, the group's coordinator`);
  const failover = { kind: "broker", lineup: "sordini", victim: null } as const;
  await group.step(failover, () => node.kill().then(() => group.finish()));
  return takeoverMs;
}
