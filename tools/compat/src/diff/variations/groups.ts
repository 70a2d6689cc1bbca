import { type Api, apis } from "@sordini/wire";
import {
  awaitMetadata,
  commitRequest,
  consumerJoinRequest,
  createEmptyGroup,
  createStableGroup,
  createTopic,
  joinGroup,
  joinRequest,
  nonMember,
  offsetFetchRequest,
  syncRequest,
  type Topic,
} from "../fixtures.ts";
import type { Session } from "../session.ts";
import { type Case, type Template, variationsOf } from "./variations.ts";

/** Field variations of the group coordinator's APIs. */
export const groupVariations = [
  variationsOf(apis.findCoordinator, {
    prepare: async () => () => ({ request: { key: "group", coordinatorKeys: ["group"] } }),
  }),
  variationsOf(apis.offsetCommit, {
    name: "non-member",
    // The scenario "offsets" covers the empty group id, whose state all scenarios share. Offsets
    // with a retention time in the past expire at an unpredictable moment.
    except: ["groupId = empty", "retentionTimeMs = 0", "retentionTimeMs = -2"],
    prepare: withTopic(async (session, topic) => {
      const groupId = session.names.create("group");
      return {
        request: commitRequest(nonMember(groupId), topic),
        compareEffect: (label) => compareOffsets(session, groupId, label),
      };
    }),
  }),
  variationsOf(apis.offsetCommit, {
    name: "member",
    except: ["topics", "retentionTimeMs"],
    prepare: withTopic(async (session, topic) => ({
      request: commitRequest(await createStableGroup(session, topic), topic),
    })),
  }),
  variationsOf(apis.offsetFetch, {
    async prepare(session) {
      const topic = await createTopic(session);
      const request = offsetFetchRequest(await createEmptyGroup(session, topic), topic);
      return () => ({ request });
    },
  }),
  variationsOf(apis.offsetDelete, {
    prepare: withTopic(async (session, topic) => {
      const groupId = await createEmptyGroup(session, topic);
      return {
        request: { groupId, topics: [{ name: topic.name, partitions: [{ partitionIndex: 0 }] }] },
        compareEffect: (label) => compareOffsets(session, groupId, label),
      };
    }),
  }),
  variationsOf(apis.joinGroup, {
    // With these timeouts the member is removed at an unpredictable moment. Kafka never responds
    // to a first member that lists a protocol twice.
    except: ["rebalanceTimeoutMs = 0", "rebalanceTimeoutMs = -", "protocols twice"],
    prepare: withTopic(async (session, topic) => ({
      request: joinRequest(session.names.create("group"), topic),
    })),
  }),
  variationsOf(apis.joinGroup, {
    name: "rejoin",
    // An empty member id adds a second member, which waits; "classic-groups" covers that.
    except: ["rebalanceTimeoutMs = 0", "rebalanceTimeoutMs = -", "memberId = empty"],
    prepare: withTopic(async (session, topic) => {
      const { groupId, memberId } = await createStableGroup(session, topic);
      return { request: { ...joinRequest(groupId, topic), memberId } };
    }),
  }),
  variationsOf(apis.syncGroup, {
    prepare: withTopic(async (session, topic) => ({
      request: syncRequest(await joinGroup(session, topic)),
    })),
  }),
  variationsOf(apis.heartbeat, {
    async prepare(session) {
      const request = await createStableGroup(session, await createTopic(session));
      return () => ({ request });
    },
  }),
  variationsOf(apis.leaveGroup, {
    prepare: withTopic(async (session, topic) => {
      const { groupId, memberId } = await createStableGroup(session, topic);
      return {
        request: { groupId, memberId, members: [{ memberId }] },
        compareEffect: (label) =>
          session.compare(apis.describeGroups, label, { groups: [groupId] }),
      };
    }),
  }),
  variationsOf(apis.describeGroups, {
    async prepare(session) {
      const { groupId } = await createStableGroup(session, await createTopic(session));
      return () => ({ request: { groups: [groupId] } });
    },
  }),
  variationsOf(apis.listGroups, {
    async prepare(session) {
      const topic = await createTopic(session);
      await createStableGroup(session, topic);
      await createEmptyGroup(session, topic);
      return () => ({ request: { statesFilter: ["Stable"], typesFilter: ["classic"] } });
    },
  }),
  variationsOf(apis.deleteGroups, {
    prepare: withTopic(async (session, topic) => {
      const groupId = await createEmptyGroup(session, topic);
      return {
        request: { groupsNames: [groupId] },
        compareEffect: (label) => compareOffsets(session, groupId, label),
      };
    }),
  }),
  variationsOf(apis.consumerGroupHeartbeat, {
    name: "join",
    // Kafka resolves a pattern in the background; "pattern-subscription" waits for that.
    except: ["subscribedTopicRegex = unknown"],
    prepare: withTopic(async (session, topic) => ({
      request: consumerJoinRequest(session.names.create("group"), topic),
    })),
  }),
  variationsOf(apis.consumerGroupHeartbeat, {
    name: "member",
    except: ["subscribedTopicRegex = unknown"],
    prepare: withTopic(async (session, topic) => {
      const join = consumerJoinRequest(session.names.create("group"), topic);
      const { memberEpoch } = await session.send(apis.consumerGroupHeartbeat, join);
      const { groupId, memberId } = join;
      const topicPartitions = [{ topicId: topic.topicId, partitions: [0] }];
      return { request: { groupId, memberId, memberEpoch, topicPartitions } };
    }),
  }),
  variationsOf(apis.consumerGroupDescribe, {
    prepare: withTopic(async (session, topic) => {
      const join = consumerJoinRequest(session.names.create("group"), topic);
      await session.send(apis.consumerGroupHeartbeat, join);
      return { request: { groupIds: [join.groupId], includeAuthorizedOperations: false } };
    }),
  }),
];

/** Creates one topic that all cases of a template share. */
function withTopic<A extends Api>(
  createCase: (session: Session, topic: Topic) => Promise<Case<A>>,
): Template<A>["prepare"] {
  return async (session) => {
    const topic = await createTopic(session);
    await awaitMetadata(session);
    return () => createCase(session, topic);
  };
}

function compareOffsets(session: Session, groupId: string, label: string) {
  return session.compare(apis.offsetFetch, label, offsetFetchRequest(groupId, null));
}
