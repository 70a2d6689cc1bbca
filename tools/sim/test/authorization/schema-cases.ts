import type { RegistryLeaderOperation } from "@sordini/model/schemas";
import { type RequestOf, schemaRegistryService } from "@sordini/rpc";
import {
  type Case,
  type Need,
  onCluster,
  onTopic,
  reads,
  type Targets,
  toBeListed,
  writes,
} from "../../src/authorization/index.ts";

// Kafka has no schema registry, so these permissions are those of docs/adr/0057.

const { execute, findRegistry } = schemaRegistryService;

/** The first version of each target's subject. It is the first schema, so its id is 1. */
export const targetSchema = { schemaType: "AVRO", schema: '"string"' } as const;

export function subjectOf({ topic }: Pick<Targets, "topic">) {
  return { subject: `${topic}-value` };
}

const withSchema = (targets: Targets) => ({ ...subjectOf(targets), ...targetSchema });
const firstVersion = (targets: Targets) => ({ ...subjectOf(targets), version: 1 });
const toSeeId: Need = { ...onTopic("describe"), error: "SCHEMA_NOT_FOUND" };

type Variant = Case & { readonly variant?: string };

/** The variants for changing the setting of a subject and the global one. */
function changesSetting(forSubject: object, forAll: object): Variant[] {
  return [
    reads([onTopic("alterConfigs")], (targets) => ({ ...subjectOf(targets), ...forSubject })),
    {
      variant: "globally",
      ...reads([onCluster("alterConfigs")], () => ({ isGlobal: true, ...forAll })),
    },
  ];
}

const readsSetting: Variant[] = [
  reads([onTopic("describe")], (targets) => ({ ...subjectOf(targets), defaultToGlobal: true })),
  { variant: "globally", ...reads([], () => ({ isGlobal: true })) },
];

/** Its type makes an operation without a case a compile error. */
const operations: Record<RegistryLeaderOperation, Variant | Variant[]> = {
  describeSchemaRegistry: reads([], () => ({})),
  takeOverSchemaRegistry: reads([onCluster("alter")], () => ({})),
  registerSchema: [
    writes([onTopic("write")], ({ topic }) => ({ subject: `${topic}-key`, ...targetSchema })),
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

/** Returns Execute with a fixed operation, so that the matrix varies only the other fields. */
function methodOf(operation: string): typeof execute {
  const requestSerialize = (request: RequestOf<typeof execute>) =>
    execute.requestSerialize({ ...request, operation });
  return { ...execute, requestSerialize };
}

export const schemaCases = [
  { name: "SchemaRegistryService/FindRegistry", method: findRegistry, ...reads([], () => ({})) },
  ...Object.entries(operations).flatMap(([operation, variants]) =>
    [variants].flat().map(({ variant = "", ...each }) => ({
      ...each,
      name: `SchemaRegistryService/Execute ${operation} ${variant}`.trim(),
      method: methodOf(operation),
    })),
  ),
];
