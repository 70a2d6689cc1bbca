import { failure, isFailure, abbreviateDirectoryId } from "@sordini/base";
import type { QuorumDescription } from "@sordini/metadata";
import { apis, type RequestOf, zeroUuid } from "@sordini/wire";
import { requestMsDefault } from "../limits.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

type Topics = RequestOf<typeof apis.describeQuorum>["topics"];

/**
 * DescribeQuorum v0-2: the controllers, as the only partition of the metadata's own topic.
 *
 * Directory ids are cut short, as everywhere, since they are what a controller is known by
 * (docs/adr/0021). Version 2 lists each voter's endpoint.
 */
export const describeQuorum = handler({
  api: apis.describeQuorum,
  versions: [0, 2],
  async handle({ topics }, { broker, caller }) {
    if (!namesOnlyTheQuorum(topics)) return { errorCode: 0, topics: refuseAll(topics) };
    const quorum = await broker.describeQuorum({ caller, timeoutMs: requestMsDefault });
    if (isFailure<QuorumDescription>(quorum))
      return { ...outcomeOf(quorum), topics: [], nodes: [] };
    const described = describe(quorum, Date.now());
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
  `Ask for ${metadataTopic}-0 and nothing else`,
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
    logEndOffset: replica.logEnd,
    lastFetchTimestamp: momentOf(replica.lastContactMs, now),
    lastCaughtUpTimestamp: momentOf(replica.lastCaughtUpMs, now),
  });
  return {
    ...{ errorCode: 0, errorMessage: null, leaderId, leaderEpoch, highWatermark },
    ...{ currentVoters: voters.map(toReplica), observers: observers.map(toReplica) },
  };
}

/** -1: never. */
function momentOf(agoMs: number, now: number): number {
  return agoMs < 0 ? -1 : now - agoMs;
}
