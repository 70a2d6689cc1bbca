import type { Client } from "@grpc/grpc-js";
import { assert, errorName, type LogSink, type Millis } from "@sordini/base";
import type { Peers } from "@sordini/broker";
import type {
  Command,
  CommandKind,
  CommandReply,
  QuorumReplica,
  Redirect,
} from "@sordini/metadata";
import {
  adminService,
  type CallErrorKind,
  callUnary,
  isStatusError,
  type Method,
  type ReceivedResponseOf,
  toCallError,
} from "@sordini/rpc";
import { DataPath, silentLog } from "../data-path.ts";
import {
  alterConfigs,
  electLeaders,
  finalizeMetadataVersion,
  unregisterBroker,
} from "../translate/cluster.ts";
import { allocateProducerIds, alterPartition } from "../translate/leader-commands.ts";
import { createPartitions, createTopics, deleteTopics } from "../translate/topics.ts";
import type { Translation } from "../translate/translation.ts";
import { Channels } from "./channels.ts";
import { openReplication } from "./replication-stream.ts";
import { openSessionStream } from "./session-stream.ts";

type QuorumReplicaMessage = ReceivedResponseOf<
  typeof adminService.describeQuorum
>["voters"][number];
type Send = (client: Client, command: Command, timeoutMs: Millis) => Promise<CommandReply>;

// The commands that travel; a controller gives the others to itself.
const senders: Partial<Record<CommandKind, Send>> = {
  createTopics: sender(createTopics),
  deleteTopics: sender(deleteTopics),
  createPartitions: sender(createPartitions),
  alterConfigs: sender(alterConfigs),
  electLeaders: sender(electLeaders),
  unregisterBroker: sender(unregisterBroker),
  finalizeMetadataVersion: sender(finalizeMetadataVersion),
  alterPartition: sender(alterPartition),
  allocateProducerIds: sender(allocateProducerIds),
};

export type GrpcPeers = Peers & { close(): void };

/** The broker's way to other nodes, over gRPC. `close` ends every connection. */
export function createGrpcPeers(log: LogSink = silentLog): GrpcPeers {
  const dataPath = new DataPath(log);
  const bulk = new Channels();
  const control = new Channels();

  return {
    openReplication: (target, hello, events) =>
      openReplication({ channels: bulk, dataPath }, target, { hello, events }),
    openSession: (controller, registration, events) =>
      openSessionStream({ channels: control, dataPath }, controller, { registration, events }),
    submit: (controller, command, timeoutMs) => {
      const send = senders[command.kind];
      assert(send !== undefined, `${command.kind} is not sent between nodes`);
      return answered(() => send(control.to(controller), command, timeoutMs));
    },
    describeQuorum: (controller, timeoutMs) =>
      answered(async () => {
        const options = { deadline: Date.now() + timeoutMs };
        const call = { method: adminService.describeQuorum, request: {}, options };
        const quorum = await callUnary(control.to(controller), call);
        const { leaderId, leaderEpoch, highWatermark, voters, observers } = quorum;
        return {
          leaderId,
          leaderEpoch,
          highWatermark,
          voters: voters.map(toReplica),
          observers: observers.map(toReplica),
          configuredVoterCount: quorum.configuredVoterCount,
        };
      }),
    changeQuorum: (controller, { kind, peer, expectedEndpoints = [] }, timeoutMs) => {
      const method =
        kind === "addVoter" ? adminService.addQuorumVoter : adminService.removeQuorumVoter;
      const options = { deadline: Date.now() + timeoutMs };
      const request = { voter: peer, timeoutMs, expectedEndpoints: [...expectedEndpoints] };
      return answered(() => callUnary(control.to(controller), { method, request, options }));
    },
    close: () => {
      bulk.close();
      control.close();
    },
  };
}

function sender<C extends Command, M extends Method>(translation: Translation<C, M>): Send {
  return async (client, command, timeoutMs) => {
    const request = translation.toRequest(command as C);
    const options = { deadline: Date.now() + timeoutMs };
    const { method } = translation;
    return translation.toReply(await callUnary(client, { method, request, options }));
  };
}

/** What the controller or the network says is an answer. A mistake of our own is thrown on. */
async function answered<R>(ask: () => Promise<R>): Promise<R | Redirect> {
  try {
    return await ask();
  } catch (error) {
    if (!isStatusError(error)) throw error;
    return toRedirect(error);
  }
}

function toRedirect(error: Error): Redirect {
  const { failure, kind, message } = toCallError(error);
  if (failure !== null) {
    return { error: errorName(failure.errorCode), message, controllerId: failure.controllerId };
  }
  return { error: transportError(kind), message, controllerId: -1 };
}

function transportError(kind: CallErrorKind) {
  if (kind === "timedOut") return "REQUEST_TIMED_OUT";
  return kind === "unreachable" ? "BROKER_NOT_AVAILABLE" : "NETWORK_EXCEPTION";
}

function toReplica(replica: QuorumReplicaMessage): QuorumReplica {
  const { nodeId, directoryId, logEndOffset, lastContactMs, lastCaughtUpMs } = replica;
  const endpoint = replica.endpoint && { host: replica.endpoint.host, port: replica.endpoint.port };
  return { nodeId, directoryId, endpoint, logEnd: logEndOffset, lastContactMs, lastCaughtUpMs };
}
