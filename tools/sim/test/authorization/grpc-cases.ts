import {
  aclService,
  adminService,
  clientService,
  connectionService,
  eventService,
  groupService,
  inspectionService,
  lagService,
  type Method,
  moveService,
  quotaService,
  transactionService,
  userService,
} from "@sordini/rpc";
import {
  type Case,
  either,
  onCluster,
  onGroup,
  onId,
  onTopic,
  plainBatch,
  reads,
  type Targets,
  toBeListed,
  transactionalBatch,
  writes,
} from "../../src/authorization/index.ts";

// Each method needs the permissions that Kafka requires for the request with the same effect.

export interface GrpcCase extends Case {
  readonly name: string;
  readonly method: Method;
  /** A second message on the same stream. */
  readonly laterRequest?: (targets: Targets) => object;
}

type Variant = Omit<GrpcCase, "name" | "method"> & { readonly variant?: string };

/** The type of `cases` makes a method without a case a compile error. */
function casesOf<Service extends Record<string, Method>>(
  service: Service,
  cases: Record<keyof Service, Variant | readonly Variant[]>,
): GrpcCase[] {
  return Object.entries(service).flatMap(([key, method]) =>
    [cases[key] as Variant | Variant[]].flat().map(({ variant = "", ...each }) => {
      const name = `${method.path.split(".").at(-1)} ${variant}`.trim();
      return { ...each, name, method };
    }),
  );
}

const partitionOf = ({ topicId }: Targets) => ({ topicId, partition: 0, leaderEpoch: -1 });
const namedPartitionOf = ({ topic }: Targets) => ({ topic, partition: 0 });
const idOf = ({ transactionalId }: Targets) => ({ transactionalId });
const groupOf = ({ groupId }: Targets) => ({ groupId });
const producerOf = ({ transactionalId, producerId, producerEpoch }: Targets) => ({
  transactionalId,
  producer: { producerId, producerEpoch },
});
const produceTo = (targets: Targets, batch: Uint8Array) => ({
  acks: -1,
  timeoutMs: 5_000,
  partitions: [{ ...partitionOf(targets), recordSets: [batch] }],
});
const voter = { voter: { nodeId: 7, directoryId: "unknown" }, timeoutMs: 100 };
const bothPartitions = { partitions: [0, 1] };

const clientCases = casesOf(clientService, {
  produce: [
    writes([onTopic("write")], (targets) => produceTo(targets, plainBatch(targets.timestampMs))),
    {
      variant: "in a transaction",
      ...writes([onId("write"), onTopic("write")], (targets) => ({
        ...idOf(targets),
        ...produceTo(targets, transactionalBatch(targets)),
      })),
    },
  ],
  consume: reads([onTopic("read")], (each) => ({
    creditBytes: 1_000,
    assign: [partitionOf(each)],
  })),
  initProducer: reads([either(onCluster("idempotentWrite"), onTopic("write"))], () => ({})),
  getMetadata: [
    reads([onTopic("describe")], ({ topic }) => ({ topics: [topic] })),
    {
      variant: "of all topics",
      ...reads([toBeListed(onTopic("describe"))], () => ({ allTopics: true })),
    },
  ],
  listOffsets: reads([onTopic("describe")], (targets) => ({ partitions: [partitionOf(targets)] })),
  deleteRecords: writes([onTopic("delete")], (targets) => ({
    partitions: [{ ...partitionOf(targets), beforeOffset: 1 }],
  })),
});

const groupCases = casesOf(groupService, {
  findCoordinator: reads([onGroup("describe")], groupOf),
  session: [
    {
      ...writes([onGroup("read"), onTopic("describe")], (each) => ({ hello: groupOf(each) })),
      laterRequest: ({ topic }) => ({ heartbeat: { topics: [topic], rebalanceTimeoutMs: 30_000 } }),
    },
    {
      variant: "with a commit",
      ...reads([onGroup("read"), onTopic("read")], (each) => ({ hello: groupOf(each) })),
      laterRequest: (targets) => ({ commit: { offsets: [partitionOf(targets)] } }),
    },
  ],
  fetchOffsets: [
    reads([onGroup("describe"), onTopic("describe")], (targets) => ({
      ...groupOf(targets),
      partitions: [namedPartitionOf(targets)],
    })),
    {
      variant: "of all topics",
      ...reads([onGroup("describe"), toBeListed(onTopic("describe"))], groupOf),
    },
  ],
});

const transactionCases = casesOf(transactionService, {
  findCoordinator: reads([onId("describe")], idOf),
  initTransactions: writes([onId("write")], (each) => ({
    ...idOf(each),
    transactionTimeoutMs: 60_000,
  })),
  session: reads([onId("write")], producerOf),
  commitOffsets: writes([onId("write"), onGroup("read"), onTopic("read")], (targets) => ({
    ...producerOf(targets),
    ...groupOf(targets),
    memberEpoch: -1,
    offsets: [{ ...partitionOf(targets), offset: 1 }],
  })),
  endTransaction: writes([onId("write")], producerOf),
  listTransactions: reads([toBeListed(onId("describe"))], () => bothPartitions),
  describeTransaction: reads([onId("describe"), toBeListed(onTopic("describe"))], idOf),
  abortTransaction: writes([onId("write")], idOf),
});

const adminCases = casesOf(adminService, {
  createTopics: writes([either(onTopic("create"), onCluster("create"))], ({ unusedName }) => ({
    topics: [{ name: unusedName, partitions: 1, replicationFactor: 1 }],
  })),
  deleteTopics: [
    writes([either(onTopic("delete"), onCluster("delete"))], ({ topic }) => ({ names: [topic] })),
    {
      variant: "by id",
      ...writes([either(onTopic("delete"), onCluster("delete"))], ({ topicId }) => ({
        topicIds: [topicId],
      })),
    },
  ],
  createPartitions: writes([onTopic("alter")], ({ topic }) => ({
    topics: [{ name: topic, count: 2 }],
  })),
  alterConfigs: writes([onTopic("alterConfigs")], ({ topic }) => ({
    changes: [{ resource: { type: "topic", name: topic }, key: "retention.ms", value: "50000" }],
  })),
  describeConfigs: reads([onTopic("describeConfigs")], ({ topic }) => ({
    resources: [{ type: "topic", name: topic }],
  })),
  electLeaders: reads([onCluster("alter")], (each) => ({ partitions: [namedPartitionOf(each)] })),
  unregisterBroker: reads([onCluster("alter")], () => ({ brokerId: 7 })),
  finalizeMetadataVersion: reads([onCluster("alter")], () => ({ level: 0, validateOnly: true })),
  describeCluster: reads([], () => ({})),
  describeQuorum: reads([onCluster("describe")], () => ({})),
  addQuorumVoter: reads([onCluster("alter")], () => voter),
  removeQuorumVoter: reads([onCluster("alter")], () => voter),
  describeLogDirs: reads([onCluster("describe")], () => ({})),
  listGroups: reads(
    [toBeListed(either(onGroup("describe"), onCluster("describe")))],
    () => bothPartitions,
  ),
  describeGroup: reads([onGroup("describe")], groupOf),
  deleteGroup: writes([onGroup("delete")], groupOf),
  alterGroupOffsets: writes([onGroup("read"), onTopic("read")], (targets) => ({
    ...groupOf(targets),
    offsets: [{ ...namedPartitionOf(targets), offset: 1 }],
  })),
  deleteGroupOffsets: writes([onGroup("delete"), onTopic("read")], (targets) => ({
    ...groupOf(targets),
    partitions: [namedPartitionOf(targets)],
  })),
});

const accessOf = ({ unusedName }: Targets) => ({
  resourceType: "topic",
  resourceName: unusedName,
  operation: "read",
});

const aclCases = casesOf(aclService, {
  createAcls: writes([onCluster("alter")], (targets) => {
    const rule = { patternType: "literal", principal: "User:other", host: "*" };
    return { acls: [{ ...accessOf(targets), ...rule, permission: "allow" }] };
  }),
  describeAcls: reads([onCluster("describe")], (targets) => ({ filter: accessOf(targets) })),
  deleteAcls: reads([onCluster("alter")], (targets) => ({ filters: [accessOf(targets)] })),
  checkAcl: [
    reads([], accessOf),
    {
      variant: "of another principal",
      ...reads([onCluster("describe")], (each) => ({ ...accessOf(each), principal: "User:other" })),
    },
  ],
});

const inspectionCases = casesOf(inspectionService, {
  inspectCluster: reads([onCluster("describe")], () => ({ brokerId: 1 })),
  inspectBroker: reads([onCluster("describe")], () => ({})),
  describeTraffic: reads([onCluster("describe")], () => ({ includeTopics: true })),
});

const lagCases = casesOf(lagService, {
  describeBacklogs: reads([onTopic("describe")], (each) => ({ positions: [partitionOf(each)] })),
  describeGroupProgress: reads([onGroup("describe"), toBeListed(onTopic("describe"))], (each) => ({
    groupIds: [each.groupId],
  })),
});

const userEntityOf = ({ unusedName }: Targets) => [{ type: "user", name: unusedName }];

const quotaCases = casesOf(quotaService, {
  describeQuotas: reads([onCluster("describeConfigs")], (each) => ({ filter: userEntityOf(each) })),
  alterQuotas: writes([onCluster("alterConfigs")], (targets) => {
    const setValues = [{ key: "producer_byte_rate", value: 1_000 }];
    return { alterations: [{ entity: userEntityOf(targets), setValues }] };
  }),
});

const moveCases = casesOf(moveService, {
  alterMoves: reads([onCluster("alter")], (targets) => ({
    partitions: [{ ...namedPartitionOf(targets), replicas: [1] }],
    allowReplicationFactorChange: true,
    validateOnly: true,
  })),
  alterReplicationFactor: reads([onCluster("alter"), onTopic("describe")], ({ topic }) => ({
    topic,
    replicationFactor: 1,
    validateOnly: true,
  })),
  listMoves: reads([onCluster("describe")], () => ({})),
  describeMoves: reads([onCluster("describe")], () => ({})),
  planBalance: reads([onCluster("describe")], () => ({})),
  setBalancing: reads([onCluster("alter")], () => ({ enabled: false })),
  setBrokerMode: reads([onCluster("alter")], () => ({ brokerId: 1, mode: "active" })),
});

const userCases = casesOf(userService, {
  describeUsers: reads([onCluster("describe")], ({ unusedName }) => ({ names: [unusedName] })),
  setUser: writes([onCluster("alter")], ({ unusedName }) => {
    const key = new Uint8Array(32);
    const keys = { salt: key, storedKey: key, serverKey: key };
    const credentials = [{ mechanism: "SCRAM-SHA-256", iterations: 4_096, ...keys }];
    return { name: unusedName, credentials };
  }),
  deleteUser: reads([onCluster("alter")], ({ unusedName }) => ({ name: unusedName })),
});

const eventCases = casesOf(eventService, {
  listEvents: reads([onCluster("describe")], () => ({})),
});

const connectionCases = casesOf(connectionService, {
  listConnections: reads([onCluster("describe")], () => ({})),
});

/** At least one case for every method that a client may call. */
export const grpcCases: readonly GrpcCase[] = [
  ...clientCases,
  ...groupCases,
  ...transactionCases,
  ...adminCases,
  ...eventCases,
  ...aclCases,
  ...inspectionCases,
  ...lagCases,
  ...quotaCases,
  ...moveCases,
  ...userCases,
  ...connectionCases,
];
