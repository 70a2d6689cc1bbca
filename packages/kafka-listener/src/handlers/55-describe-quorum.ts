import { failure, isFailure, shownDirectory } from "@sordini/base";
import type { QuorumDescription } from "@sordini/metadata";
import { apis, zeroUuid } from "@sordini/wire";
import { requestMsDefault } from "../limits.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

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
    const quorum = await broker.describeQuorum({ caller, timeoutMs: requestMsDefault });
    if (isFailure<QuorumDescription>(quorum))
      return { ...outcomeOf(quorum), topics: [], nodes: [] };
    const described = describe(quorum, Date.now());
    const name = broker.metadata.controllerListenerName;
    const ofTopic = (topicName: string, partitionIndex: number) =>
      topicName === metadataTopic && partitionIndex === 0
        ? { partitionIndex, ...described }
        : { partitionIndex, ...nothing, ...outcomeOf(noQuorum) };
    return {
      errorCode: 0,
      errorMessage: null,
      topics: topics.map(({ topicName, partitions }) => ({
        topicName,
        partitions: partitions.map(({ partitionIndex }) => ofTopic(topicName, partitionIndex)),
      })),
      nodes: quorum.voters.map(({ nodeId, endpoint }) => ({
        nodeId,
        listeners: endpoint === null ? [] : [{ name, ...endpoint }],
      })),
    };
  },
});

const metadataTopic = "__cluster_metadata";
const noQuorum = failure("UNKNOWN_TOPIC_OR_PARTITION", `the quorum is ${metadataTopic}-0`);
const nothing = {
  leaderId: -1,
  leaderEpoch: -1,
  highWatermark: -1,
  currentVoters: [],
  observers: [],
};

function describe(quorum: QuorumDescription, now: number) {
  const { leaderId, leaderEpoch, highWatermark, voters, observers } = quorum;
  const toReplica = (replica: QuorumDescription["voters"][number]) => ({
    replicaId: replica.nodeId,
    replicaDirectoryId: shownDirectory(replica.directoryId).padEnd(zeroUuid.length, "A"),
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
