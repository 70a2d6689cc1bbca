import { boolean, integer } from "./config-types.ts";
import { clusterWide } from "./setting-types.ts";

// The broker settings of the schema registry.

export const registrySettings = {
  "sordini.schema.registry.max.bytes": clusterWide("268435456", {
    type: integer("long", { min: 1024 * 1024 }),
    doc:
      "The maximum memory that the schema registry uses on the leader of _schemas, which also " +
      "limits it to a quarter of its heap. Each version counts about 2 kB plus twice the length " +
      "of its schema. A full registry refuses new schemas.",
  }),
  "sordini.schema.registry.strict": clusterWide("false", {
    type: boolean(),
    doc:
      "By default, the schema registry gives the verdicts of Confluent's registry. If this is " +
      "true, a new schema must also follow its format's specification, and some more " +
      "changes of Avro and Protobuf schemas are refused, such as another scale of a decimal.",
  }),
};
