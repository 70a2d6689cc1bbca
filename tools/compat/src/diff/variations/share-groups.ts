import { type Api, apis } from "@sordini/wire";
import { awaitMetadata, createFilledTopic } from "../fixtures.ts";
import type { Session } from "../session.ts";
import {
  acknowledgement,
  createQueue,
  joinQueue,
  type Queue,
  resetRequest,
  shareJoinRequest,
  shareOffsetsRequest,
  Worker,
} from "../share-fixtures.ts";
import { type Case, type Template, variationsOf } from "./variations.ts";

const accepted = [acknowledgement([0, 1], "accept")];

/** Field variations of the APIs of share groups (KIP-932). */
export const shareVariations = [
  variationsOf(apis.shareGroupHeartbeat, {
    name: "join",
    prepare: withQueue(async (_, queue) => ({ request: shareJoinRequest(queue) })),
  }),
  variationsOf(apis.shareGroupHeartbeat, {
    name: "member",
    prepare: withQueue(async (session, queue) => ({ request: await joinQueue(session, queue) })),
  }),
  variationsOf(apis.shareGroupDescribe, {
    prepare: withQueue(async (session, queue) => {
      await joinQueue(session, queue);
      return { request: { groupIds: [queue.groupId], includeAuthorizedOperations: false } };
    }),
  }),
  variationsOf(apis.shareFetch, {
    // The variations of ShareAcknowledge cover the acknowledgements.
    except: ["topics.partitions.acknowledgementBatches."],
    prepare: withQueue(async (session, queue) => {
      const worker = await new Worker(session, queue).acquire(2);
      const request = worker.fetchRequest({ maxWaitMs: 500, maxRecords: 3 }, accepted);
      return { request, connection: worker.connection };
    }),
  }),
  variationsOf(apis.shareAcknowledge, {
    prepare: withQueue(async (session, queue) => {
      const worker = await new Worker(session, queue).acquire(2);
      return { request: worker.acknowledgeRequest(accepted), connection: worker.connection };
    }),
  }),
  variationsOf(apis.describeShareGroupOffsets, {
    prepare: withQueue(async (_, queue) => ({ request: shareOffsetsRequest(queue) })),
  }),
  variationsOf(apis.alterShareGroupOffsets, {
    prepare: withQueue(async (session, queue) => ({
      request: resetRequest(queue, 3),
      compareEffect: (label) =>
        session.compare(apis.describeShareGroupOffsets, label, shareOffsetsRequest(queue)),
    })),
  }),
  variationsOf(apis.deleteShareGroupOffsets, {
    prepare: withQueue(async (session, queue) => ({
      request: { groupId: queue.groupId, topics: [{ topicName: queue.topic.name }] },
      compareEffect: (label) =>
        session.compare(apis.describeShareGroupOffsets, label, shareOffsetsRequest(queue)),
    })),
  }),
];

/** Gives each case a new share group. All of them read one topic. */
function withQueue<A extends Api>(
  createCase: (session: Session, queue: Queue) => Promise<Case<A>>,
): Template<A>["prepare"] {
  return async (session) => {
    const topic = await createFilledTopic(session);
    await awaitMetadata(session);
    return async () => createCase(session, await createQueue(session, topic));
  };
}
