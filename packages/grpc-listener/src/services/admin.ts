import { type Failure, isFailure, type Millis, abbreviateDirectoryId } from "@sordini/base";
import {
  admitCommand,
  type BrokerApi,
  brokerCommandLimits,
  type CommandLimits,
} from "@sordini/broker";
import type {
  Command,
  CommandReply,
  QuorumChange,
  QuorumDescription,
  QuorumVoters,
  Redirect,
} from "@sordini/metadata";
import {
  type adminService,
  type Handlers,
  type Method,
  type Origin,
  type ReceivedRequestOf,
  type ResponseOf,
} from "@sordini/rpc";
import {
  alterConfigs,
  electLeaders,
  finalizeMetadataVersion,
  unregisterBroker,
} from "../translate/cluster.ts";
import { createPartitions, createTopics, deleteTopics } from "../translate/topics.ts";
import type { Translation } from "../translate/translation.ts";
import { toCallError } from "../translate/refuse.ts";
import { requestTimeoutMsDefault, requestTimeoutMsMax } from "../limits.ts";
import { callersBy } from "./callers.ts";
import { describeClusterHandler } from "./describe-cluster.ts";
import { describeConfigsHandler } from "./describe-configs.ts";
import { describeLogDirsHandler } from "./describe-log-dirs.ts";
import { groupAdminHandlers } from "./group-admin.ts";

export interface CommandCall {
  readonly timeoutMs: Millis;
  readonly origin: Origin;
}

/** Where a command goes: the broker core, which forwards it, or the active controller itself. */
export type Submit = (
  command: Command,
  call: CommandCall,
) => Promise<CommandReply | Failure | Redirect>;

export type CommandHandlers = Pick<
  Handlers<typeof adminService>,
  | "createTopics"
  | "deleteTopics"
  | "createPartitions"
  | "alterConfigs"
  | "electLeaders"
  | "unregisterBroker"
  | "finalizeMetadataVersion"
>;

/** The part of AdminService that is commands, over either place that takes them. */
export function commandHandlers(submit: Submit, underWay: CommandLimits): CommandHandlers {
  const serve = <C extends Command, M extends Method>(translation: Translation<C, M>) => {
    const answer = answerTo(submit, translation);
    return async (request: ReceivedRequestOf<M>, origin: Origin): Promise<ResponseOf<M>> => {
      const { timeoutMs } = request as { readonly timeoutMs?: number };
      const asked = { caller: origin.getPeer(), timeoutMs: timeLimit(timeoutMs) };
      const answered = await admitCommand(
        underWay,
        { ...asked, command: request as object },
        (leftMs) => answer(request, { timeoutMs: leftMs, origin }) as Promise<object>,
      );
      if (isFailure(answered)) throw toCallError(answered);
      return answered as ResponseOf<M>;
    };
  };
  return {
    createTopics: serve(createTopics),
    deleteTopics: serve(deleteTopics),
    createPartitions: serve(createPartitions),
    alterConfigs: serve(alterConfigs),
    electLeaders: serve(electLeaders),
    unregisterBroker: serve(unregisterBroker),
    finalizeMetadataVersion: serve(finalizeMetadataVersion),
  };
}

/** Serves a command method that says nothing of its time. */
export function handle<C extends Command, M extends Method>(
  submit: Submit,
  translation: Translation<C, M>,
) {
  const answer = answerTo(submit, translation);
  return (request: ReceivedRequestOf<M>, origin: Origin) =>
    answer(request, { timeoutMs: requestTimeoutMsDefault, origin });
}

/** A failure of the whole command ends the call with its status. */
function answerTo<C extends Command, M extends Method>(
  submit: Submit,
  translation: Translation<C, M>,
) {
  return async (request: ReceivedRequestOf<M>, call: CommandCall): Promise<ResponseOf<M>> => {
    const command = translation.toCommand(request);
    const reply = await submit(command, call);
    if (isFailure(reply)) throw toCallError(reply);
    return translation.toResponse(reply as never);
  };
}

function timeLimit(askedMs = 0): number {
  return Math.min(askedMs || requestTimeoutMsDefault, requestTimeoutMsMax);
}

/**
 * AdminService as a broker offers it: commands go on to the active controller, the rest it knows.
 */
export function brokerAdminHandlers(
  broker: BrokerApi,
  listener: string,
): Handlers<typeof adminService> {
  const callerOf = callersBy(listener);
  const callOf = ({ timeoutMs, origin }: CommandCall) => ({ caller: callerOf(origin), timeoutMs });
  return {
    ...commandHandlers(
      (command, call) => broker.submit(command, callOf(call)),
      brokerCommandLimits(broker.wideCommands),
    ),
    describeCluster: describeClusterHandler(broker, listener),
    describeConfigs: describeConfigsHandler(broker),
    describeLogDirs: describeLogDirsHandler(broker, listener),
    ...groupAdminHandlers(broker, listener),
    describeQuorum: describeQuorumHandler((call) => broker.describeQuorum(callOf(call))),
    ...quorumChangeHandlers((change, call) => broker.changeQuorum(change, callOf(call))),
  };
}

export function describeQuorumHandler(
  describe: (call: CommandCall) => Promise<QuorumDescription | Failure>,
) {
  return async (
    _: object,
    origin: Origin,
  ): Promise<ResponseOf<typeof adminService.describeQuorum>> => {
    const quorum = await describe({ timeoutMs: requestTimeoutMsDefault, origin });
    if (isFailure(quorum)) throw toCallError(quorum);
    const { leaderId, leaderEpoch, highWatermark, voters, observers } = quorum;
    return {
      leaderId,
      leaderEpoch,
      highWatermark,
      voters: voters.map(toReplica),
      observers: observers.map(toReplica),
      configuredVoterCount: quorum.configuredVoterCount,
    };
  };
}

/** Both changes of the voters, over either place that takes them. */
export function quorumChangeHandlers(
  changeQuorum: (
    change: QuorumChange,
    call: CommandCall,
  ) => Promise<QuorumVoters | Failure | Redirect>,
) {
  const handler =
    (kind: QuorumChange["kind"]) =>
    async (
      request: ReceivedRequestOf<
        typeof adminService.addQuorumVoter | typeof adminService.removeQuorumVoter
      >,
      origin: Origin,
    ) => {
      const { voter, timeoutMs } = request;
      const expected = "expectedEndpoints" in request ? request.expectedEndpoints : [];
      const expectedEndpoints = expected.map(({ host, port }) => ({ host, port }));
      const peer = { nodeId: voter?.nodeId ?? -1, directoryId: voter?.directoryId ?? "" };
      const change = { kind, peer, expectedEndpoints };
      const reply = await changeQuorum(change, { timeoutMs: timeLimit(timeoutMs), origin });
      if (isFailure(reply)) throw toCallError(reply);
      const voters = reply.voters.map(({ nodeId, directoryId }) => {
        return { nodeId, directoryId: abbreviateDirectoryId(directoryId) };
      });
      return { voters };
    };
  return { addQuorumVoter: handler("addVoter"), removeQuorumVoter: handler("removeVoter") };
}

function toReplica({ logEnd, directoryId, ...rest }: QuorumDescription["voters"][number]) {
  return { ...rest, directoryId: abbreviateDirectoryId(directoryId), logEndOffset: logEnd };
}
