// The checks that only a scale run makes. Each returns one message per violation.

import { readdirSync } from "node:fs";
import type { TopicDescription } from "@sordini/client";
import type { NodeProcess } from "@sordini/testing";

/** What one broker holds, over all topics including the internal ones. */
export interface BrokerPortion {
  readonly nodeId: number;
  readonly partitions: number;
  readonly leaders: number;
}

/** Checks that no broker has two replicas, or two leaders, more than another. */
export function checkEven(brokers: readonly BrokerPortion[]): string[] {
  const countsByName = {
    replicas: brokers.map(({ partitions }) => partitions),
    leaders: brokers.map(({ leaders }) => leaders),
  };
  return Object.entries(countsByName)
    .filter(([, counts]) => Math.max(...counts) - Math.min(...counts) > 1)
    .map(([name, counts]) => `the brokers have ${counts.join(", ")} ${name}`);
}

/** Matches the directory of a log, also if it has been renamed for quarantine or deletion. */
const logDirectoryPattern = /^[\w-]{22}-\d+/;

/** Checks that a node's disk holds the logs of its replicas, and no others. */
export function checkDisk(
  { nodeId, dataDirectory }: Pick<NodeProcess, "nodeId" | "dataDirectory">,
  topics: readonly TopicDescription[],
): string[] {
  const found = readdirSync(dataDirectory).filter((name) => logDirectoryPattern.test(name));
  const assigned = topics.flatMap(({ topicId, partitions }) =>
    partitions
      .filter(({ replicas }) => replicas.includes(nodeId))
      .map(({ partition }) => `${topicId}-${partition}`),
  );
  const surplus = found.filter((name) => !assigned.includes(name));
  const missing = assigned.filter((name) => !found.includes(name));
  return [
    ...surplus.map((name) => `broker ${nodeId} still has ${name}`),
    ...missing.map((name) => `broker ${nodeId} lacks ${name}`),
  ];
}

/** A line of a server log that records an event. */
export interface LoggedEvent {
  readonly event: string;
  readonly msg: string;
}

/** Returns the events in the text of a server log. */
export function eventsOf(log: string): LoggedEvent[] {
  const lines = log.split("\n").filter((line) => line.startsWith("{") && line.endsWith("}"));
  return lines.map((line) => JSON.parse(line) as LoggedEvent).filter((line) => "event" in line);
}

/**
 * A controller that dies just after a commit does not log it. The end of an outage therefore counts
 * as well as its start, because the next controller logs that.
 */
const outageEvents = ["partition.offline", "partition.online", "leader.unclean"];

/**
 * Checks that no partition was ever without a leader. The active controller derives its events from
 * every committed change, so this also finds an outage that is too short for any poll.
 */
export function checkNeverOffline(events: readonly LoggedEvent[]): string[] {
  if (!events.some(({ event }) => event === "move.completed")) {
    return ["the server logs record no move, so they cannot prove that nothing was offline"];
  }
  return events.filter(({ event }) => outageEvents.includes(event)).map(({ msg }) => msg);
}
