import type { CallName } from "@sordini/model/calls";
import {
  type Case,
  type Need,
  onCluster,
  onGroup,
  onId,
  onTopic,
  reads,
  type Targets,
  toBeListed,
  writes,
} from "./cases.ts";

// Kafka has no schema registry, so its permissions are those of docs/limits/schemas.md#permissions.

/** The first version of each target's subject. It is the first schema, so its id is 1. */
export const targetSchema = { schemaType: "AVRO", schema: '"string"' } as const;

export function subjectOf({ topic }: Pick<Targets, "topic">) {
  return { subject: `${topic}-value` };
}

const schema = { ...targetSchema, references: [] };
const access = { resourceType: "topic", resourceName: "a", operation: "read", host: null };
const describesCluster = (request: object) => reads([onCluster("describe")], () => request);
const withSchema = (targets: Targets) => ({ ...subjectOf(targets), schema });
const firstVersion = (targets: Targets) => ({ ...subjectOf(targets), version: 1 });
const queueOf = ({ shareGroupId, topic }: Targets) => ({ groupId: shareGroupId, topic });
const toSeeId: Need = { ...onTopic("describe"), error: "SCHEMA_NOT_FOUND" };

type Variant = Case & { readonly variant?: string };

/** The variants for changing the setting of a subject and the global one. */
function changesSetting(forSubject: object, forAll: object): Variant[] {
  return [
    reads([onTopic("alterConfigs")], (targets) => ({ ...subjectOf(targets), ...forSubject })),
    {
      variant: "globally",
      ...reads([onCluster("alterConfigs")], () => ({ subject: null, ...forAll })),
    },
  ];
}

const readsSetting: Variant[] = [
  reads([onTopic("describe")], (targets) => ({ ...subjectOf(targets), defaultToGlobal: true })),
  { variant: "globally", ...reads([], () => ({ subject: null })) },
];

/** Its type makes a method without a case a compile error. */
const methods: Record<CallName, Variant | Variant[]> = {
  inspectCluster: describesCluster({ brokerId: 1, wholeHost: false }),
  inspectBroker: describesCluster({}),
  describeTraffic: describesCluster({ includeTopics: true }),
  describeObjectStore: [
    describesCluster({ topic: null }),
    {
      variant: "of a topic",
      ...reads([onCluster("describe"), onTopic("describe")], ({ topic }) => ({ topic })),
    },
  ],
  describeHistory: [
    describesCluster({ of: "traffic" }),
    {
      variant: "of a topic",
      ...reads([onTopic("describe")], ({ topic }) => ({ of: "traffic", topic })),
    },
  ],
  describeBacklogs: reads([onTopic("describe")], ({ topicId }) => ({
    positions: [{ topicId, partition: 0, leaderEpoch: -1, offset: 0 }],
  })),
  describeGroupProgress: reads([onGroup("describe"), toBeListed(onTopic("describe"))], (each) => ({
    groupIds: [each.groupId],
  })),
  listJobs: reads([onGroup("describe"), onTopic("read")], (targets) => ({
    ...queueOf(targets),
    state: "ready",
    limit: 1,
    cursor: null,
    id: null,
  })),
  changeJob: ["retry", "promote", "remove"].map((action) => ({
    variant: action,
    ...reads(
      [onGroup("read"), onTopic("read"), ...(action === "retry" ? [onTopic("write")] : [])],
      (targets) => ({ ...queueOf(targets), action, id: "0:1000000" }),
    ),
  })),
  listHandledJobs: reads([onTopic("read")], (targets) => ({
    ...queueOf(targets),
    partition: 0,
    letter: { topic: targets.topic, partition: 0, offset: 0 },
  })),
  describeTopicQueues: reads([onTopic("describeConfigs")], ({ topic }) => ({ topic })),
  findDeadLetterPrefix: reads([], () => ({})),
  listEvents: describesCluster({
    nodeIds: [1],
    after: [{ nodeId: 1, startedAtMs: 0, sequence: 0 }],
    types: ["topic"],
    sinceMs: 0,
  }),
  listConnections: describesCluster({ plaintextOnly: false }),
  listNodeVersions: describesCluster({}),
  listQuarantine: describesCluster({ nodeIds: [1] }),
  deleteQuarantined: reads([onCluster("alter")], () => ({ nodeId: 1, path: "/logs" })),
  checkAcl: [
    reads([], () => ({ ...access, principal: null })),
    { variant: "of another principal", ...describesCluster({ ...access, principal: "User:b" }) },
  ],
  alterReplicationFactor: reads([onCluster("alter"), onTopic("describe")], ({ topic }) => ({
    topic,
    replicationFactor: 1,
    validateOnly: true,
  })),
  describeMoves: describesCluster({}),
  planBalance: describesCluster({ drain: [1] }),
  abortTransaction: writes([onId("write")], ({ transactionalId }) => ({ transactionalId })),
  adoptObjectStore: reads([onCluster("alter")], () => ({})),
  forgetObjectStore: reads([onCluster("alter")], () => ({ url: "", loseTieredRecords: false })),
  createBackup: reads([onCluster("alter")], () => ({})),
  listBackups: describesCluster({ limit: 1 }),
  restoreGroup: reads([onCluster("alter")], ({ groupId, topicId }) => ({
    groupId,
    offsets: [{ topicId, partition: 0, offset: 0, metadata: "" }],
    shares: [],
  })),
  restoreUser: reads([onCluster("alter")], () => ({ user: "restored", credentials: [] })),
  setBalancing: reads([onCluster("alter")], () => ({ enabled: false })),
  setBrokerMode: reads([onCluster("alter")], () => ({ brokerId: 1, mode: "active" })),

  findSchemaRegistry: reads([], () => ({})),
  describeSchemaRegistry: reads([], () => ({})),
  takeOverSchemaRegistry: reads([onCluster("alter")], () => ({})),
  registerSchema: [
    writes([onTopic("write")], ({ topic }) => ({ subject: `${topic}-key`, schema })),
    {
      variant: "with an id",
      ...reads([onTopic("write"), onCluster("alter")], (each) => ({ ...withSchema(each), id: 1 })),
    },
  ],
  lookUpSchema: reads([onTopic("describe")], withSchema),
  checkSchemaCompatibility: reads([onTopic("describe")], withSchema),
  getSchema: reads([toSeeId], () => ({ id: 1 })),
  getSchemaVersion: reads([onTopic("describe")], firstVersion),
  listSubjects: reads([toBeListed(onTopic("describe"))], () => ({})),
  listSchemaVersions: reads([onTopic("describe")], subjectOf),
  listSchemas: reads([toBeListed(onTopic("describe"))], () => ({})),
  listSchemaUses: reads([toSeeId], () => ({ id: 1 })),
  listSchemaReferrers: reads([onTopic("describe")], firstVersion),
  deleteSubject: writes([onTopic("delete")], subjectOf),
  deleteSchemaVersion: writes([onTopic("delete")], firstVersion),
  getCompatibility: readsSetting,
  setCompatibility: changesSetting({ level: "FULL" }, { level: "BACKWARD" }),
  clearCompatibility: changesSetting({}, {}),
  getRegistryMode: readsSetting,
  setRegistryMode: changesSetting({ mode: "READWRITE" }, { mode: "READWRITE" }),
  clearRegistryMode: changesSetting({}, {}),
};

export const callCases = Object.entries(methods).flatMap(([call, variants]) =>
  [variants].flat().map(({ variant = "", ...each }) => ({
    ...each,
    name: `Call ${call} ${variant}`.trim(),
    call,
  })),
);
