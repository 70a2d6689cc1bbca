import { abbreviateDirectoryId, failure, formatEndpoint, isFailure } from "@sordini/base";
import type { QuorumDescription } from "@sordini/metadata";
import { apis, type RequestOf, zeroUuid } from "@sordini/wire";
import { denialOf } from "../translate/denials.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

type Topics = RequestOf<typeof apis.describeQuorum>["topics"];

/**
 * DescribeQuorum v0-2 describes the controllers as the replicas of the metadata topic's only
 * partition. Version 2 adds the endpoint of each voter.
 *
 * Directory ids are shortened, because a full id would let a client impersonate a controller
 * (docs/design/requests.md#nodes).
 */
export const describeQuorum = handler({
  api: apis.describeQuorum,
  versions: [0, 2],
  operations: ["describeQuorum"],
  async handle({ topics }, context) {
    const { broker } = context;
    if (!namesOnlyTheQuorum(topics)) {
      const denial = denialOf(context, "describe");
      if (denial !== null) return { ...outcomeOf(denial), topics: [], nodes: [] };
      return { errorCode: 0, topics: refuseAll(topics) };
    }
    const quorum = await broker.describeQuorum(null, context);
    if (isFailure<QuorumDescription>(quorum))
      return { ...outcomeOf(quorum), topics: [], nodes: [] };
    const described = describe(quorum, context.clock.wallMs());
    const name = broker.metadata.controllerListenerName;
    return {
      errorCode: 0,
      errorMessage: null,
      topics: [{ topicName: metadataTopic, partitions: [{ partitionIndex: 0, ...described }] }],
      nodes: quorum.voters.map(({ nodeId, endpoint }) => ({
        nodeId,
        listeners: endpoint === null ? [] : [{ name, ...endpoint }],
      })),
    };
  },
});

const metadataTopic = "__cluster_metadata";
const noQuorum = failure(
  "UNKNOWN_TOPIC_OR_PARTITION",
  `The request must name only the partition ${metadataTopic}-0`,
);

function namesOnlyTheQuorum(topics: Topics): boolean {
  const [topic] = topics;
  if (topics.length !== 1 || topic?.topicName !== metadataTopic) return false;
  return topic.partitions.length === 1 && topic.partitions[0]?.partitionIndex === 0;
}

function refuseAll(topics: Topics) {
  const refused = {
    ...outcomeOf(noQuorum),
    leaderId: 0,
    leaderEpoch: 0,
    highWatermark: 0,
    currentVoters: [],
    observers: [],
  };
  return topics.map(({ topicName, partitions }) => ({
    topicName,
    partitions: partitions.map(({ partitionIndex }) => ({ partitionIndex, ...refused })),
  }));
}

function describe(quorum: QuorumDescription, now: number) {
  const { leaderId, leaderEpoch, highWatermark, voters, observers } = quorum;
  const toReplica = (replica: QuorumDescription["voters"][number]) => ({
    replicaId: replica.nodeId,
    replicaDirectoryId: abbreviateDirectoryId(replica.directoryId).padEnd(zeroUuid.length, "A"),
    directoryIdPrefix: abbreviateDirectoryId(replica.directoryId),
    endpoint: replica.endpoint && formatEndpoint(replica.endpoint),
    hasDiverged: replica.hasDiverged,
    logEndOffset: replica.logEnd,
    lastFetchTimestamp: timestampOf(replica.lastContactMs, now),
    lastCaughtUpTimestamp: timestampOf(replica.lastCaughtUpMs, now),
  });
  return {
    errorCode: 0,
    errorMessage: null,
    leaderId,
    leaderEpoch,
    highWatermark,
    currentVoters: voters.map(toReplica),
    observers: observers.map(toReplica),
    configuredVoterCount: quorum.configuredVoterCount,
  };
}

/** Converts an age into a timestamp in whole milliseconds. -1 means never in both. */
function timestampOf(agoMs: number, now: number): number {
  return agoMs >= 0 && agoMs < now ? Math.floor(now - agoMs) : -1;
}
