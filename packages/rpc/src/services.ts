import { entriesPerRequestMax, nodeResourcesMax, numbersPerRequestMax } from "@sordini/base";
import type { MessageClass } from "./complete.ts";
import {
  type ConsumeResponseMessage,
  decodeConsumeResponse,
  decodeProduceRequest,
  decodeReplicateResponse,
  encodeConsumeResponse,
  encodeProduceRequest,
  encodeReplicateResponse,
  type ProduceRequestMessage,
  type ReplicateResponseMessage,
} from "./data-messages.ts";
import type { EntryBounds } from "./entries.ts";
import type { GatheredMessage } from "./gathered.ts";
import { describedConfigsPerRequestMax } from "./limits.ts";
import { grpc, sordini } from "./messages.ts";
import {
  bidi,
  type Codec,
  codec,
  encodableCodec,
  path,
  request,
  response,
  unary,
} from "./method-parts.ts";

// The path, the streaming mode and the typed codecs of every method in proto/, in grpc-js's form.

const client = sordini.client.v1;
const group = sordini.group.v1;
const transaction = sordini.transaction.v1;
const admin = sordini.admin.v1;
const peer = sordini.peer.v1;
const node = sordini.node.v1;

const health = grpc.health.v1;

const topics = { what: "topics", max: entriesPerRequestMax };
const partitions = { what: "partitions", max: entriesPerRequestMax };
const removed = { what: "partitions to remove", max: entriesPerRequestMax };
const replicas = {
  what: "manually assigned replicas",
  max: numbersPerRequestMax,
  areIntegers: true,
};
const assignments = {
  what: "manually assigned partitions",
  max: entriesPerRequestMax,
  within: { 2: replicas },
};
const ownedTopics = {
  what: "topics of a member",
  max: entriesPerRequestMax,
  within: { 3: { what: "partitions of a member", max: numbersPerRequestMax, areIntegers: true } },
};
const configs = { what: "configs", max: entriesPerRequestMax };
const endpoints = { what: "endpoints", max: nodeResourcesMax };
const leaderEpochs = { what: "leader epochs", max: numbersPerRequestMax };
const isrMembers = { what: "ISR members", max: numbersPerRequestMax };
const directories = { what: "log directories", max: nodeResourcesMax };

export const clientService = {
  produce: {
    ...bidi,
    ...path("sordini.client.v1.ClientService/Produce"),
    ...request(produceRequestCodec(), { 4: partitions }),
    ...response(codec(client.ProduceResponse)),
  },
  consume: {
    ...bidi,
    ...path("sordini.client.v1.ClientService/Consume"),
    ...request(codec(client.ConsumeRequest), { 1: partitions, 2: removed }),
    ...response(consumeResponseCodec()),
  },
  initProducer: {
    ...unary,
    ...path("sordini.client.v1.ClientService/InitProducer"),
    ...request(codec(client.InitProducerRequest)),
    ...response(codec(client.InitProducerResponse)),
  },
  getMetadata: {
    ...unary,
    ...path("sordini.client.v1.ClientService/GetMetadata"),
    ...request(codec(client.GetMetadataRequest), { 1: topics }),
    ...response(encodableCodec(client.GetMetadataResponse)),
  },
  listOffsets: {
    ...unary,
    ...path("sordini.client.v1.ClientService/ListOffsets"),
    ...request(codec(client.ListOffsetsRequest), { 1: partitions }),
    ...response(encodableCodec(client.ListOffsetsResponse)),
  },
  deleteRecords: {
    ...unary,
    ...path("sordini.client.v1.ClientService/DeleteRecords"),
    ...request(codec(client.DeleteRecordsRequest), { 1: partitions }),
    ...response(encodableCodec(client.DeleteRecordsResponse)),
  },
} as const;

export const groupService = {
  findCoordinator: {
    ...unary,
    ...path("sordini.group.v1.GroupService/FindCoordinator"),
    ...request(codec(group.FindCoordinatorRequest)),
    ...response(codec(group.FindCoordinatorResponse)),
  },
  session: {
    ...bidi,
    ...path("sordini.group.v1.GroupService/Session"),
    ...request(codec(group.SessionRequest), {
      1: { what: "hellos", max: 1 },
      2: { what: "heartbeats", max: 1, within: { 2: topics, 6: ownedTopics } },
      3: { what: "commits", max: 1, within: { 2: partitions } },
    }),
    ...response(codec(group.SessionResponse)),
  },
  fetchOffsets: {
    ...unary,
    ...path("sordini.group.v1.GroupService/FetchOffsets"),
    ...request(codec(group.FetchOffsetsRequest), { 2: partitions }),
    ...response(codec(group.FetchOffsetsResponse)),
  },
} as const;

export const transactionService = {
  findCoordinator: {
    ...unary,
    ...path("sordini.transaction.v1.TransactionService/FindCoordinator"),
    ...request(codec(transaction.FindCoordinatorRequest)),
    ...response(codec(transaction.FindCoordinatorResponse)),
  },
  initTransactions: {
    ...unary,
    ...path("sordini.transaction.v1.TransactionService/InitTransactions"),
    ...request(codec(transaction.InitTransactionsRequest)),
    ...response(codec(transaction.InitTransactionsResponse)),
  },
  session: {
    ...bidi,
    ...path("sordini.transaction.v1.TransactionService/Session"),
    ...request(codec(transaction.SessionRequest)),
    ...response(codec(transaction.SessionResponse)),
  },
  commitOffsets: {
    ...unary,
    ...path("sordini.transaction.v1.TransactionService/CommitOffsets"),
    ...request(codec(transaction.CommitOffsetsRequest), { 6: partitions }),
    ...response(codec(transaction.CommitOffsetsResponse)),
  },
  endTransaction: {
    ...unary,
    ...path("sordini.transaction.v1.TransactionService/EndTransaction"),
    ...request(codec(transaction.EndTransactionRequest)),
    ...response(codec(transaction.EndTransactionResponse)),
  },
  listTransactions: {
    ...unary,
    ...path("sordini.transaction.v1.TransactionService/ListTransactions"),
    ...request(codec(transaction.ListTransactionsRequest), {
      1: { ...partitions, areIntegers: true },
    }),
    ...response(codec(transaction.ListTransactionsResponse)),
  },
  describeTransaction: {
    ...unary,
    ...path("sordini.transaction.v1.TransactionService/DescribeTransaction"),
    ...request(codec(transaction.DescribeTransactionRequest)),
    ...response(codec(transaction.DescribeTransactionResponse)),
  },
  abortTransaction: {
    ...unary,
    ...path("sordini.transaction.v1.TransactionService/AbortTransaction"),
    ...request(codec(transaction.AbortTransactionRequest)),
    ...response(codec(transaction.AbortTransactionResponse)),
  },
} as const;

export const adminService = {
  createTopics: adminMethod("CreateTopics", {
    req: admin.CreateTopicsRequest,
    res: admin.CreateTopicsResponse,
    bounds: { 1: { ...topics, within: { 4: assignments, 5: configs } } },
  }),
  deleteTopics: adminMethod("DeleteTopics", {
    req: admin.DeleteTopicsRequest,
    res: admin.DeleteTopicsResponse,
    bounds: { 1: topics, 2: { ...topics, what: "topic ids" } },
  }),
  createPartitions: adminMethod("CreatePartitions", {
    req: admin.CreatePartitionsRequest,
    res: admin.CreatePartitionsResponse,
    bounds: { 1: { ...topics, within: { 3: assignments } } },
  }),
  alterConfigs: adminMethod("AlterConfigs", {
    req: admin.AlterConfigsRequest,
    res: admin.AlterConfigsResponse,
    bounds: { 1: configs, 4: { ...configs, what: "resources" } },
  }),
  describeConfigs: adminMethod("DescribeConfigs", {
    req: admin.DescribeConfigsRequest,
    res: admin.DescribeConfigsResponse,
    bounds: { 1: { what: "resources", max: describedConfigsPerRequestMax } },
  }),
  electLeaders: adminMethod("ElectLeaders", {
    req: admin.ElectLeadersRequest,
    res: admin.ElectLeadersResponse,
    bounds: { 1: partitions },
  }),
  unregisterBroker: adminMethod("UnregisterBroker", {
    req: admin.UnregisterBrokerRequest,
    res: admin.UnregisterBrokerResponse,
  }),
  finalizeMetadataVersion: adminMethod("FinalizeMetadataVersion", {
    req: admin.FinalizeMetadataVersionRequest,
    res: admin.FinalizeMetadataVersionResponse,
  }),
  describeCluster: adminMethod("DescribeCluster", {
    req: admin.DescribeClusterRequest,
    res: admin.DescribeClusterResponse,
  }),
  describeQuorum: adminMethod("DescribeQuorum", {
    req: admin.DescribeQuorumRequest,
    res: admin.DescribeQuorumResponse,
  }),
  addQuorumVoter: adminMethod("AddQuorumVoter", {
    req: admin.AddQuorumVoterRequest,
    res: admin.AddQuorumVoterResponse,
  }),
  removeQuorumVoter: adminMethod("RemoveQuorumVoter", {
    req: admin.RemoveQuorumVoterRequest,
    res: admin.RemoveQuorumVoterResponse,
  }),
  describeLogDirs: adminMethod("DescribeLogDirs", {
    req: admin.DescribeLogDirsRequest,
    res: admin.DescribeLogDirsResponse,
  }),
  listGroups: adminMethod("ListGroups", {
    req: admin.ListGroupsRequest,
    res: admin.ListGroupsResponse,
    bounds: { 1: { ...partitions, areIntegers: true } },
  }),
  describeGroup: adminMethod("DescribeGroup", {
    req: admin.DescribeGroupRequest,
    res: admin.DescribeGroupResponse,
  }),
  deleteGroup: adminMethod("DeleteGroup", {
    req: admin.DeleteGroupRequest,
    res: admin.DeleteGroupResponse,
  }),
  alterGroupOffsets: adminMethod("AlterGroupOffsets", {
    req: admin.AlterGroupOffsetsRequest,
    res: admin.AlterGroupOffsetsResponse,
    bounds: { 2: partitions },
  }),
  deleteGroupOffsets: adminMethod("DeleteGroupOffsets", {
    req: admin.DeleteGroupOffsetsRequest,
    res: admin.DeleteGroupOffsetsResponse,
    bounds: { 2: partitions },
  }),
} as const;

/** The one method of AdminService that controllers also serve. Brokers use it as a read barrier. */
export const quorumService = { describeQuorum: adminService.describeQuorum } as const;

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

export const transactionPeerService = {
  exchange: {
    ...bidi,
    ...path("sordini.peer.v1.TransactionPeerService/Exchange"),
    ...request(codec(peer.ExchangeRequest), {
      1: { what: "hellos", max: 1, within: { 5: directories } },
      2: { what: "calls", max: entriesPerRequestMax },
    }),
    ...response(codec(peer.ExchangeResponse)),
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

function adminMethod<Req, Res>(
  name: string,
  {
    req,
    res,
    bounds = {},
  }: {
    readonly req: MessageClass<Req>;
    readonly res: MessageClass<Res>;
    readonly bounds?: EntryBounds;
  },
) {
  return {
    ...unary,
    ...path(`sordini.admin.v1.AdminService/${name}`),
    ...request(codec(req), bounds),
    ...response(encodableCodec(res)),
  };
}

function produceRequestCodec(): Codec<ProduceRequestMessage, ProduceRequestMessage> {
  return {
    serialize: (message) => asFrame(encodeProduceRequest(message)),
    deserialize: decodeProduceRequest,
  };
}

function consumeResponseCodec(): Codec<ConsumeResponseMessage, ConsumeResponseMessage> {
  return {
    serialize: (message) => asFrame(encodeConsumeResponse(message)),
    deserialize: decodeConsumeResponse,
  };
}

function replicateResponseCodec(): Codec<ReplicateResponseMessage, ReplicateResponseMessage> {
  return {
    serialize: (message) => asFrame(encodeReplicateResponse(message)),
    deserialize: decodeReplicateResponse,
  };
}

// grpc-js uses only `length`, `byteLength` and `copy` of a serializer's result (gathered.ts).
function asFrame(message: GatheredMessage): Buffer {
  return message as unknown as Buffer;
}
