import { formatEndpoint } from "@sordini/base";
import { apis, zeroUuid } from "@sordini/wire";
import { throwIfError } from "../cluster/coordinators.ts";
import { SordiniError } from "../errors.ts";
import * as is from "../options/option-schemas.ts";
import { checkOptionNames, checkTypes, invalid } from "../options/options.ts";
import type {
  NewQuorumVoter,
  QuorumDescription,
  QuorumReplica,
  QuorumVoter,
} from "../types/cluster-admin.ts";
import { metadataLog } from "./propagation.ts";
import { change, isSordini, type RequestContext } from "./requests.ts";
import { toEndpoint } from "./translate.ts";

type QuorumContext = RequestContext & { readonly isSurvey?: boolean };

/** See `Admin.describeQuorum`. */
export async function describeQuorum(context: QuorumContext): Promise<QuorumDescription> {
  const { log, nodes } = await fetchQuorum(context);
  const { leaderId, leaderEpoch, highWatermark, currentVoters, observers } = log;
  // The leader reports its own clock as its last fetch, so the client's clock does not matter.
  const nowMs = Math.max(
    ...[...currentVoters, ...observers].map((each) => each.lastFetchTimestamp),
  );
  const ageOf = (timestampMs: number) =>
    timestampMs < 0 ? null : Math.max(0, nowMs - timestampMs);
  const toReplica = (replica: (typeof observers)[number]): QuorumReplica => {
    const listener = nodes.find(({ nodeId }) => nodeId === replica.replicaId)?.listeners[0];
    return {
      nodeId: replica.replicaId,
      directoryId: replica.directoryIdPrefix ?? replica.replicaDirectoryId,
      endpoint: replica.endpoint ?? (listener ? formatEndpoint(listener) : null),
      logEndOffset: replica.logEndOffset,
      lastContactMs: ageOf(replica.lastFetchTimestamp),
      lastCaughtUpMs: ageOf(replica.lastCaughtUpTimestamp),
      ...(replica.hasDiverged && { hasDiverged: true }),
    };
  };
  return {
    leaderId,
    leaderEpoch,
    highWatermark,
    voters: currentVoters.map(toReplica),
    observers: observers.map(toReplica),
    configuredVoterCount: log.configuredVoterCount || null,
  };
}

/** See `Admin.addQuorumVoter`. */
export async function addQuorumVoter(
  context: RequestContext,
  voter: NewQuorumVoter,
): Promise<QuorumVoter[]> {
  const endpoints = voter.endpoint === undefined ? [] : [toEndpoint(voter.endpoint)];
  const { listenerName, ...identity } = await identify(context, voter);
  if (endpoints.length === 0 && !(await isSordini(context))) {
    throw invalid("Kafka needs the endpoint of a new voter");
  }
  const body = {
    ...identity,
    listeners: endpoints.map((each) => ({ name: listenerName, ...each })),
  };
  const { voters } = await change(context, { api: apis.addRaftVoter, body });
  return (voters ?? (await describeQuorum(context)).voters).map(toVoter);
}

/** See `Admin.removeQuorumVoter`. */
export async function removeQuorumVoter(
  context: RequestContext,
  voter: QuorumVoter,
): Promise<QuorumVoter[]> {
  const body = await identify(context, voter);
  const { voters } = await change(context, { api: apis.removeRaftVoter, body });
  return (voters ?? (await describeQuorum(context)).voters).map(toVoter);
}

function fetchQuorum(context: QuorumContext) {
  const { brokers, wait } = context;
  const options = {
    isReadOnly: true,
    timeoutMs: brokers.callTimeoutMs(context),
    onFailed: wait?.failed.bind(wait),
  };
  return brokers.withAnyBroker(async (address, timeoutMs) => {
    const request = { api: apis.describeQuorum, body: metadataLog, timeoutMs };
    const { topics, nodes } = throwIfError(await brokers.connections.request(address, request));
    const log = topics[0]?.partitions[0];
    if (log !== undefined) return { log: throwIfError(log), nodes };
    throw new SordiniError("UNKNOWN_SERVER_ERROR", "The broker's response is missing the quorum");
  }, options);
}

/** Sordini accepts a prefix of the directory id. For Kafka, the client looks up the whole id. */
async function identify(context: RequestContext, voter: QuorumVoter) {
  const { nodeId, directoryId } = voter;
  const known = ["nodeId", "directoryId"];
  checkOptionNames(toVoter(voter), { subject: "a voter", known, required: known });
  checkTypes(voter, { nodeId: is.int32, directoryId: is.string });
  const fields = { clusterId: null, voterId: nodeId, directoryIdPrefix: directoryId };
  if (await isSordini(context)) return { ...fields, voterDirectoryId: zeroUuid, listenerName: "" };
  const { log, nodes } = await fetchQuorum(context);
  const [found, other] = [...log.currentVoters, ...log.observers].filter(
    (each) => each.replicaId === nodeId && each.replicaDirectoryId.startsWith(directoryId),
  );
  if (other !== undefined)
    throw invalid(`Node ${nodeId} has several directory ids. Give the whole id.`);
  if (found === undefined) {
    const directory = directoryId === "" ? "" : ` with the directory id "${directoryId}"`;
    const message = `Node ${nodeId}${directory} not found in the quorum`;
    throw new SordiniError("VOTER_NOT_FOUND", message);
  }
  const listenerName = nodes[0]?.listeners[0]?.name ?? "";
  return { ...fields, voterDirectoryId: found.replicaDirectoryId, listenerName };
}

function toVoter({ nodeId, directoryId }: QuorumVoter): QuorumVoter {
  return { nodeId, directoryId };
}
