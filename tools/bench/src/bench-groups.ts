import { errorName, isRetriable } from "@sordini/base";
import { apis } from "@sordini/wire";
import { type ExactConnectionOptions as Address, ExactConnection } from "@sordini/client/internal";
import { type BenchCluster, createTopic } from "./bench-cluster.ts";
import { until } from "./until.ts";

export interface Coordinator extends Address {
  readonly nodeId: number;
}

/** A consumer group with its own connection to its coordinator. */
export interface BenchGroup {
  readonly groupId: string;
  readonly topic: string;
  readonly partitions: number;
  readonly coordinator: Coordinator;
  readonly connection: ExactConnection;
}

/**
 * Creates a topic, and connects `count` groups to their coordinators once those have loaded. The
 * connections close when the cluster stops.
 */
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
  using seed = new ExactConnection(brokers[0] as Address);
  const groups: BenchGroup[] = [];
  while (groups.length < count) {
    const groupId = `group-${groups.length}`;
    const coordinator = await findCoordinator(seed, groupId);
    const connection = new ExactConnection(coordinator);
    const group = { groupId, topic, partitions, coordinator, connection };
    await fetchOffsets(group);
    groups.push(group);
  }
  return groups;
}

/** Waits until the group has a coordinator other than the node `deadId`, and returns it. */
export async function findCoordinator(
  seed: ExactConnection,
  groupId: string,
  deadId = -1,
): Promise<Coordinator> {
  let found = { nodeId: -1, host: "", port: 0, errorCode: 0 };
  await until(`${groupId} has a coordinator`, async () => {
    found = await seed.request(apis.findCoordinator, 3, { key: groupId });
    return isSuccess(found) && found.nodeId !== deadId;
  });
  return found;
}

/** Returns all committed offsets of a group. Retries while its coordinator is loading. */
export async function fetchOffsets({ groupId, connection }: BenchGroup): Promise<number[]> {
  let offsets: number[] = [];
  await until(`${groupId} is loaded`, async () => {
    const response = await connection.request(apis.offsetFetch, 7, { groupId, topics: null });
    const partitions = response.topics.flatMap((topic) => topic.partitions);
    offsets = partitions.map(({ committedOffset }) => committedOffset);
    return isSuccess(response);
  });
  return offsets;
}

/** Commits one offset for every partition of an empty group, in a single request. */
export async function commit(group: BenchGroup, committedOffset: number): Promise<void> {
  const { groupId, topic: name, connection } = group;
  const partitions = Array.from({ length: group.partitions }, (_, partitionIndex) => {
    return { partitionIndex, committedOffset, committedMetadata: "" };
  });
  const request = { groupId, memberId: "", topics: [{ name, partitions }] };
  const { topics } = await connection.request(apis.offsetCommit, 9, request);
  const failed = topics.flatMap((each) => each.partitions).find((each) => each.errorCode !== 0);
  if (failed !== undefined)
    throw new Error(`OffsetCommit for ${groupId} failed: ${errorName(failed.errorCode)}`);
}

/** Returns false for a retriable error, and throws for any other error. */
export function isSuccess({ errorCode }: { readonly errorCode: number }): boolean {
  if (errorCode === 0) return true;
  if (isRetriable(errorName(errorCode))) return false;
  throw new Error(`The broker returned ${errorName(errorCode)}`);
}
