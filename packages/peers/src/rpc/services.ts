import { entriesPerRequestMax, nodeResourcesMax, numbersPerRequestMax } from "@sordini/base";
import {
  decodeReplicateResponse,
  encodeReplicateResponse,
  type ReplicateResponseMessage,
} from "./data-messages.ts";
import type { EncodedMessage } from "./encoded.ts";
import { grpc, sordini } from "./messages.ts";
import { bidi, type Codec, codec, path, request, response, unary } from "./method-parts.ts";

// The path, the streaming mode and the typed codecs of every method in proto/, in grpc-js's form.

const peer = sordini.peer.v1;
const node = sordini.node.v1;

const health = grpc.health.v1;

const partitions = { what: "partitions", max: entriesPerRequestMax };
const removed = { what: "partitions to remove", max: entriesPerRequestMax };
const endpoints = { what: "endpoints", max: nodeResourcesMax };
const leaderEpochs = { what: "leader epochs", max: numbersPerRequestMax };
const isrMembers = { what: "ISR members", max: numbersPerRequestMax };
const directories = { what: "log directories", max: nodeResourcesMax };

export const quorumService = {
  describeQuorum: {
    ...unary,
    ...path("sordini.peer.v1.QuorumService/DescribeQuorum"),
    ...request(codec(peer.DescribeQuorumRequest)),
    ...response(codec(peer.DescribeQuorumResponse)),
  },
} as const;

export const replicationService = {
  replicate: {
    ...bidi,
    ...path("sordini.peer.v1.ReplicationService/Replicate"),
    ...request(codec(peer.ReplicateRequest), {
      1: { what: "hellos", max: 1, within: { 5: directories } },
      2: partitions,
      3: removed,
    }),
    ...response(replicateResponseCodec()),
  },
} as const;

export const peerStreamService = {
  exchange: {
    ...bidi,
    ...path("sordini.peer.v1.PeerStreamService/Exchange"),
    ...request(codec(peer.ExchangeRequest), {
      1: { what: "hellos", max: 1, within: { 5: directories } },
      2: { what: "calls", max: entriesPerRequestMax },
    }),
    ...response(codec(peer.ExchangeResponse)),
  },
} as const;

export const peerCallService = {
  call: {
    ...unary,
    ...path("sordini.peer.v1.PeerCallService/Call"),
    ...request(codec(peer.CallRequest)),
    ...response(codec(peer.CallResponse)),
  },
} as const;

export const controllerService = {
  session: {
    ...bidi,
    ...path("sordini.peer.v1.ControllerService/Session"),
    ...request(codec(peer.SessionRequest), {
      1: { what: "registrations", max: 1, within: { 4: directories, 5: endpoints } },
      2: { what: "heartbeats", max: 1, within: { 4: directories } },
    }),
    ...response(codec(peer.SessionResponse)),
  },
  alterPartition: {
    ...unary,
    ...path("sordini.peer.v1.ControllerService/AlterPartition"),
    ...request(codec(peer.AlterPartitionRequest), {
      3: { ...partitions, within: { 5: isrMembers } },
    }),
    ...response(codec(peer.AlterPartitionResponse)),
  },
  allocateProducerIds: {
    ...unary,
    ...path("sordini.peer.v1.ControllerService/AllocateProducerIds"),
    ...request(codec(peer.AllocateProducerIdsRequest)),
    ...response(codec(peer.AllocateProducerIdsResponse)),
  },
  commitPointers: {
    ...unary,
    ...path("sordini.peer.v1.ControllerService/CommitPointers"),
    ...request(codec(peer.CommitPointersRequest), { 5: partitions }),
    ...response(codec(peer.CommitPointersResponse)),
  },
  setStoreState: {
    ...unary,
    ...path("sordini.peer.v1.ControllerService/SetStoreState"),
    ...request(codec(peer.SetStoreStateRequest)),
    ...response(codec(peer.SetStoreStateResponse)),
  },
  forward: {
    ...unary,
    ...path("sordini.peer.v1.ControllerService/Forward"),
    ...request(codec(peer.ForwardRequest)),
    ...response(codec(peer.ForwardResponse)),
  },
  reportDiskUsage: {
    ...unary,
    ...path("sordini.peer.v1.ControllerService/ReportDiskUsage"),
    ...request(codec(peer.ReportDiskUsageRequest), { 5: partitions }),
    ...response(codec(peer.ReportDiskUsageResponse)),
  },
  reportLogs: {
    ...unary,
    ...path("sordini.peer.v1.ControllerService/ReportLogs"),
    ...request(codec(peer.ReportLogsRequest), {
      4: { ...partitions, within: { 4: { ...partitions, within: { 3: leaderEpochs } } } },
    }),
    ...response(codec(peer.ReportLogsResponse)),
  },
} as const;

export const raftService = {
  deliver: {
    ...bidi,
    ...path("sordini.peer.v1.RaftService/Deliver"),
    ...request(codec(peer.DeliverRequest)),
    ...response(codec(peer.DeliverResponse)),
  },
} as const;

export const nodeService = {
  identify: {
    ...unary,
    ...path("sordini.node.v1.NodeService/Identify"),
    ...request(codec(node.IdentifyRequest)),
    ...response(codec(node.IdentifyResponse)),
  },
} as const;

/** The standard health service (grpc.health.v1). */
export const healthService = {
  check: {
    ...unary,
    ...path("grpc.health.v1.Health/Check"),
    ...request(codec(health.HealthCheckRequest)),
    ...response(codec(health.HealthCheckResponse)),
  },
  watch: {
    ...({ requestStream: false, responseStream: true } as const),
    ...path("grpc.health.v1.Health/Watch"),
    ...request(codec(health.HealthCheckRequest)),
    ...response(codec(health.HealthCheckResponse)),
  },
} as const;

/** The definition of one method of a service. */
export interface Method {
  readonly path: string;
  readonly requestStream: boolean;
  readonly responseStream: boolean;
  readonly requestSerialize: (message: never) => Buffer;
  readonly requestDeserialize: (bytes: Buffer) => unknown;
  readonly responseSerialize: (message: never) => Buffer;
  readonly responseDeserialize: (bytes: Buffer) => unknown;
}

/** A method's request as its sender writes it. Fields with default values may be omitted. */
export type RequestOf<M> = M extends { requestSerialize: (message: infer T) => Buffer } ? T : never;
export type ResponseOf<M> = M extends { responseSerialize: (message: infer T) => Buffer }
  ? T
  : never;
/** A method's request as its receiver reads it. Every field is present. */
export type ReceivedRequestOf<M> = M extends { requestDeserialize: (bytes: Buffer) => infer T }
  ? T
  : never;
export type ReceivedResponseOf<M> = M extends { responseDeserialize: (bytes: Buffer) => infer T }
  ? T
  : never;

function replicateResponseCodec(): Codec<ReplicateResponseMessage, ReplicateResponseMessage> {
  return {
    serialize: (message) => asFrame(encodeReplicateResponse(message)),
    deserialize: decodeReplicateResponse,
  };
}

// grpc-js uses only `length`, `byteLength` and `copy` of a serializer's result (encoded.ts).
function asFrame(message: EncodedMessage): Buffer {
  return message as unknown as Buffer;
}
