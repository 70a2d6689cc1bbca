import { abbreviateDirectoryId } from "@sordini/base";
import type { QuorumDescription, QuorumReplica, QuorumVoters } from "@sordini/metadata";
import type { quorumService, ReceivedResponseOf } from "../rpc/index.ts";

// Directory ids are shortened before they leave a controller, because a full id would let the
// receiver impersonate that controller (docs/design/requests.md#nodes).

type DescribeQuorum = typeof quorumService.describeQuorum;

export function toQuorumResponse(quorum: QuorumDescription) {
  const toMessage = ({ logEnd, directoryId, ...replica }: QuorumReplica) => ({
    ...replica,
    directoryId: abbreviateDirectoryId(directoryId),
    logEndOffset: logEnd,
  });
  return {
    ...quorum,
    voters: quorum.voters.map(toMessage),
    observers: quorum.observers.map(toMessage),
  };
}

export function toQuorumDescription(quorum: ReceivedResponseOf<DescribeQuorum>): QuorumDescription {
  const toReplica = (replica: (typeof quorum.voters)[number]): QuorumReplica => ({
    nodeId: replica.nodeId,
    directoryId: replica.directoryId,
    endpoint: replica.endpoint && { host: replica.endpoint.host, port: replica.endpoint.port },
    logEnd: replica.logEndOffset,
    lastContactMs: replica.lastContactMs,
    lastCaughtUpMs: replica.lastCaughtUpMs,
    hasDiverged: replica.hasDiverged,
  });
  return {
    leaderId: quorum.leaderId,
    leaderEpoch: quorum.leaderEpoch,
    highWatermark: quorum.highWatermark,
    voters: quorum.voters.map(toReplica),
    observers: quorum.observers.map(toReplica),
    configuredVoterCount: quorum.configuredVoterCount,
  };
}

export function toAbbreviatedVoters({ voters }: QuorumVoters) {
  return {
    voters: voters.map(({ nodeId, directoryId }) => ({
      nodeId,
      directoryId: abbreviateDirectoryId(directoryId),
    })),
  };
}
