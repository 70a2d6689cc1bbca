import { errorName, isRetriable } from "@sordini/base";
import { apis } from "@sordini/wire";
import { type BenchCluster, createTopic } from "./bench-cluster.ts";
import { type Address, KafkaConnection } from "@sordini/compat/kafka-connection";
import { until } from "./until.ts";

export interface Coordinator extends Address {
  readonly nodeId: number;
}

/** A group of a row, with a connection of its own to its coordinator. */
export interface BenchGroup {
  readonly groupId: string;
  readonly topic: string;
  readonly partitions: number;
  readonly coordinator: Coordinator;
  readonly connection: KafkaConnection;
}

/** Creates a topic and finds `count` groups' coordinators, loaded. Connections end with those. */
export async function openGroups(
  { client }: BenchCluster,
  { count, partitions }: { readonly count: number; readonly partitions: number },
): Promise<readonly BenchGroup[]> {
  const topic = await createTopic(client, {
    partitions,
    replicationFactor: 3,
    durability: "fsync",
  });
  const { brokers } = await client.admin().describeCluster();
  using seed = new KafkaConnection(brokers[0] as Address);
  const groups: BenchGroup[] = [];
  while (groups.length < count) {
    const groupId = `group-${groups.length}`;
    const coordinator = await findCoordinator(seed, groupId);
    const connection = new KafkaConnection(coordinator);
    const group = { groupId, topic, partitions, coordinator, connection };
    await fetchOffsets(group);
    groups.push(group);
  }
  return groups;
}

/** Waits for a coordinator other than the node `deadId`. */
export async function findCoordinator(
  seed: KafkaConnection,
  groupId: string,
  deadId = -1,
): Promise<Coordinator> {
  let found = { nodeId: -1, host: "", port: 0, errorCode: 0 };
  await until(`${groupId} has a coordinator`, async () => {
    found = await seed.ask(apis.findCoordinator, 3, { key: groupId });
    return isAnswered(found) && found.nodeId !== deadId;
  });
  return found;
}

/** All committed offsets of a group; waits while its coordinator loads. */
export async function fetchOffsets({ groupId, connection }: BenchGroup): Promise<number[]> {
  let offsets: number[] = [];
  await until(`${groupId} is loaded`, async () => {
    const answer = await connection.ask(apis.offsetFetch, 7, { groupId, topics: null });
    const partitions = answer.topics.flatMap((topic) => topic.partitions);
    offsets = partitions.map(({ committedOffset }) => committedOffset);
    return isAnswered(answer);
  });
  return offsets;
}

/** The same offset for each partition of a group without members, in one request. */
export async function commit(group: BenchGroup, committedOffset: number): Promise<void> {
  const { groupId, topic: name, connection } = group;
  const partitions = Array.from({ length: group.partitions }, (_, partitionIndex) => {
    return { partitionIndex, committedOffset, committedMetadata: "" };
  });
  const request = { groupId, memberId: "", topics: [{ name, partitions }] };
  const { topics } = await connection.ask(apis.offsetCommit, 9, request);
  const refused = topics.flatMap((each) => each.partitions).find((each) => each.errorCode !== 0);
  if (refused !== undefined)
    throw new Error(`commit of ${groupId}: ${errorName(refused.errorCode)}`);
}

/** False: ask again. Throws for an error that will not pass. */
function isAnswered({ errorCode }: { readonly errorCode: number }): boolean {
  if (errorCode === 0) return true;
  if (isRetriable(errorName(errorCode))) return false;
  throw new Error(`a broker answers ${errorName(errorCode)}`);
}
