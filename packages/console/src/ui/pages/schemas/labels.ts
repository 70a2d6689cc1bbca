import type { CompatibilityLevel, RegistryMode, SchemaType } from "@sordini/model/schemas";

export const typeLabels: Readonly<Record<SchemaType, string>> = {
  AVRO: "Avro",
  JSON: "JSON Schema",
  PROTOBUF: "Protobuf",
};

export const levelDescriptions: Readonly<Record<CompatibilityLevel, string>> = {
  NONE: "Any new version is accepted.",
  BACKWARD: "A new version must be able to read the data of the latest version.",
  BACKWARD_TRANSITIVE: "A new version must be able to read the data of every version.",
  FORWARD: "The latest version must be able to read the data of a new version.",
  FORWARD_TRANSITIVE: "Every version must be able to read the data of a new version.",
  FULL: "A new version and the latest version must be able to read each other's data.",
  FULL_TRANSITIVE: "A new version and every other version must be able to read each other's data.",
};

export const modeDescriptions: Readonly<Record<RegistryMode, string>> = {
  READWRITE: "Schemas can be registered and deleted.",
  READONLY: "Schemas cannot be registered or deleted.",
  IMPORT: "Clients choose the ids and versions, and compatibility is not checked.",
};
