import { acknowledgeTypes } from "@sordini/model";
import { apis } from "@sordini/wire";
import { awaitMetadata, configList, resourceTypes, type Topic } from "./fixtures.ts";
import type { Request, Session } from "./session.ts";

/** A share group and the topic whose partition 0 it reads. */
export interface Queue {
  readonly groupId: string;
  readonly topic: Topic;
}

export type Acknowledgement = ReturnType<typeof acknowledgement>;
export type FetchFields = Partial<Request<typeof apis.shareFetch>>;

/** Creates a share group without members that starts at offset 0. */
export async function createQueue(
  session: Session,
  topic: Topic,
  configs?: Readonly<Record<string, string>>,
): Promise<Queue> {
  const queue = { groupId: session.names.create("group"), topic };
  if (configs !== undefined) {
    await session.send(apis.incrementalAlterConfigs, groupConfigRequest(queue.groupId, configs));
    await awaitMetadata(session);
  }
  // Kafka creates its topic of share states on first use.
  await session.until("the share group exists", async () => {
    const { responses } = await session.send(apis.alterShareGroupOffsets, resetRequest(queue, 0));
    return responses[0]?.partitions[0]?.errorCode === 0;
  });
  return queue;
}

/** Sets configs of a group. */
export function groupConfigRequest(groupId: string, values: Readonly<Record<string, string>>) {
  const configs = configList(values).map((each) => ({ ...each, configOperation: 0 }));
  const resources = [{ resourceType: resourceTypes.group, resourceName: groupId, configs }];
  return { resources, validateOnly: false };
}

/** Restarts partition 0 at `startOffset`. */
export function resetRequest({ groupId, topic }: Queue, startOffset: number) {
  const partitions = [{ partitionIndex: 0, startOffset }];
  return { groupId, topics: [{ topicName: topic.name, partitions }] };
}

/** Requests the start offset and the lag of partition 0. */
export function shareOffsetsRequest({ groupId, topic }: Queue) {
  return { groups: [{ groupId, topics: [{ topicName: topic.name, partitions: [0] }] }] };
}

/** The first heartbeat of a member. */
export function shareJoinRequest({ groupId, topic }: Queue, memberId = "member-a") {
  return { groupId, memberId, memberEpoch: 0, subscribedTopicNames: [topic.name] };
}

/** Joins the group, and returns the member's next heartbeat. */
export async function joinQueue(session: Session, queue: Queue, memberId = "member-a") {
  const request = shareJoinRequest(queue, memberId);
  const { memberEpoch } = await session.send(apis.shareGroupHeartbeat, request);
  return { groupId: queue.groupId, memberId, memberEpoch };
}

/** Acknowledges an inclusive range with one type, or with one for each offset. */
export function acknowledgement(
  [firstOffset, lastOffset]: readonly [number, number],
  ...types: (keyof typeof acknowledgeTypes)[]
) {
  return { firstOffset, lastOffset, acknowledgeTypes: types.map((type) => acknowledgeTypes[type]) };
}

/** A share session. Each request that it builds has the next epoch. */
export class Worker {
  readonly #session: Session;
  readonly #queue: Queue;
  readonly #memberId: string;
  #epoch = 0;

  constructor(session: Session, queue: Queue) {
    this.#session = session;
    this.#queue = queue;
    this.#memberId = session.names.create("member");
  }

  /** Each worker has its own connection, as in Kafka's clients. */
  get connection(): string {
    return this.#memberId;
  }

  acknowledgeRequest(acknowledgementBatches: readonly Acknowledgement[]) {
    const { groupId, topic } = this.#queue;
    const partitions = [{ partitionIndex: 0, acknowledgementBatches }];
    const topics = [{ topicId: topic.topicId, partitions }];
    return { groupId, memberId: this.#memberId, shareSessionEpoch: this.#epoch++, topics };
  }

  /** The fetch waits for records, because Kafka loads a partition's state in the background. */
  fetchRequest(fields: FetchFields = {}, acknowledgements: readonly Acknowledgement[] = []) {
    const limits = { maxWaitMs: 10_000, minBytes: 1, maxRecords: 100, batchSize: 100 };
    const request = this.acknowledgeRequest(acknowledgements);
    return { ...request, ...limits, forgottenTopicsData: [], ...fields };
  }

  /** Acquires records without comparing the response. */
  async acquire(maxRecords: number): Promise<this> {
    const { connection } = this;
    await this.#session.send(apis.shareFetch, this.fetchRequest({ maxRecords }), { connection });
    return this;
  }

  async compareFetch(label: string, fields?: FetchFields, batches?: readonly Acknowledgement[]) {
    const options = { label, connection: this.connection };
    await this.#session.compare(apis.shareFetch, options, this.fetchRequest(fields, batches));
  }

  async compareAcknowledge(
    label: string,
    batches: readonly Acknowledgement[],
    fields: Partial<Request<typeof apis.shareAcknowledge>> = {},
  ) {
    const options = { label, connection: this.connection };
    const request = { ...this.acknowledgeRequest(batches), ...fields };
    await this.#session.compare(apis.shareAcknowledge, options, request);
  }
}
