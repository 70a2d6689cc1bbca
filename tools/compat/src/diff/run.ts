import { type Cluster, startCluster } from "@sordini/testing";
import { apis } from "@sordini/wire";
import type { Address } from "../kafka-connection.ts";
import { awaitCoordinator } from "./fixtures.ts";
import { type Observation, type Scenario, Session } from "./session.ts";
import { awaitTransactionCoordinator } from "./transaction-fixtures.ts";

/** The settings of both nodes. */
export const sharedSettings = {
  "default.replication.factor": "1",
  "offsets.topic.replication.factor": "1",
  "offsets.topic.num.partitions": "2",
  "group.initial.rebalance.delay.ms": "0",
  "transaction.state.log.replication.factor": "1",
  "transaction.state.log.min.isr": "1",
  "transaction.state.log.num.partitions": "2",
};

/** Additional settings of the Kafka node, which remove delays that would make responses vary. */
export const kafkaSettings = {
  "controller.quorum.append.linger.ms": "0",
  "group.consumer.assignment.interval.ms": "0",
  "group.consumer.assignor.offload.enable": "false",
  "transaction.abort.timed.out.transaction.cleanup.interval.ms": "50",
};

/**
 * Additional settings of the Sordini node. The long session timeout keeps a stall of the machine
 * from fencing the broker, which would change leader epochs.
 */
const sordiniSettings = { "broker.session.timeout.ms": "120000" };

/** Parses `HOST:PORT`. */
export function parseAddress(text: string): Address {
  const { hostname, port } = new URL(`kafka://${text}`);
  return { host: hostname, port: Number(port) };
}

/** Starts a Sordini node with the settings of the differential test. */
export function startSordini(): Promise<Cluster> {
  return startCluster({ brokers: 1, settings: { ...sharedSettings, ...sordiniSettings } });
}

/** Runs a scenario against the node with id 1 at `address`, and returns what it observed. */
export async function runScenario(scenario: Scenario, address: Address): Promise<Observation[]> {
  using session = new Session(address);
  await awaitCoordinator(session);
  await awaitTransactionCoordinator(session);
  try {
    await scenario.run(session);
  } catch (cause) {
    const last = session.observations.at(-1)?.label ?? "its start";
    throw new Error(`Scenario ${scenario.name} failed after ${last}`, { cause });
  }
  await deleteTopics(session);
  return session.observations;
}

/**
 * Deletes the scenario's topics, which would otherwise slow down scenarios that list all topics.
 */
async function deleteTopics(session: Session): Promise<void> {
  const all = await session.send(apis.metadata, { topics: null });
  const topics = all.topics
    .filter(({ name }) => name !== null && session.names.owns(name))
    .map(({ topicId }) => ({ topicId }));
  if (topics.length > 0) await session.send(apis.deleteTopics, { topics, timeoutMs: 30_000 });
}
