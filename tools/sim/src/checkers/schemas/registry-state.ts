import type {
  CompatibilityLevel,
  SchemaMetadata,
  SchemaReference,
  SubjectVersion,
} from "@sordini/model/schemas";

// A naive model of the schema registry. It shares no code with the registry.

/** Two schemas are equal if their texts, their references and their metadata are. */
export interface Content {
  readonly schema: string;
  readonly references: readonly SchemaReference[];
  readonly metadata?: SchemaMetadata | undefined;
}

export interface ModelVersion extends Content, SubjectVersion {
  readonly id: number;
  readonly deleted: boolean;
}

export interface RegistryState {
  /** All versions, including the soft-deleted ones, in the order of their creation. */
  readonly versions: readonly ModelVersion[];
  /** The compatibility levels by subject. The global level has the key null. */
  readonly levels: ReadonlyMap<string | null, CompatibilityLevel>;
  /** The value of the record that preserves the highest id. */
  readonly maxId: number;
  /** True if another registry wrote the latest record. */
  readonly hasOtherWriter: boolean;
}

/** A record of `_schemas` in Confluent's format, with its JSON parsed. */
export interface SchemasRecord {
  readonly key: { readonly keytype: string; readonly subject: string; readonly version?: number };
  readonly value: Partial<ModelVersion & OtherValues> | null;
}

interface OtherValues {
  readonly compatibilityLevel: CompatibilityLevel;
  readonly maxId: number;
}

export const emptyRegistry: RegistryState = {
  versions: [],
  levels: new Map(),
  maxId: 0,
  hasOtherWriter: false,
};

export function applyRecord(state: RegistryState, { key, value }: SchemasRecord): RegistryState {
  const { keytype, subject, version = 0 } = key;
  if (keytype === "NOOP") return { ...state, maxId: value?.maxId ?? 0 };
  if (keytype === "CONFIG") {
    const levels = new Map(state.levels);
    if (value?.compatibilityLevel === undefined) levels.delete(subject);
    else levels.set(subject, value.compatibilityLevel);
    return { ...state, levels };
  }
  if (keytype === "DELETE_SUBJECT") {
    const deleted = versionsOf(state, subject).filter((it) => it.version <= (value?.version ?? 0));
    const versions = state.versions.map((it) =>
      deleted.includes(it) ? { ...it, deleted: true } : it,
    );
    return { ...state, versions };
  }
  if (keytype !== "SCHEMA") return state;
  const old = findVersion(state, { subject, version });
  if (value === null) return { ...state, versions: state.versions.filter((it) => it !== old) };
  const { id = 0, schema = "", references = [], metadata, deleted = false } = value;
  const stored = { subject, version, id, schema, references, metadata, deleted };
  if (old === undefined) return { ...state, versions: [...state.versions, stored] };
  return { ...state, versions: state.versions.map((it) => (it === old ? stored : it)) };
}

export function findVersion(state: RegistryState, name: SubjectVersion): ModelVersion | undefined {
  return versionsOf(state, name.subject).find(({ version }) => version === name.version);
}

export function versionsOf({ versions }: RegistryState, subject: string): ModelVersion[] {
  return versions.filter((each) => each.subject === subject);
}

export function liveVersionsOf(state: RegistryState, subject: string): ModelVersion[] {
  return versionsOf(state, subject).filter(({ deleted }) => !deleted);
}

export function levelOf({ levels }: RegistryState, subject: string | null): CompatibilityLevel {
  return levels.get(subject) ?? levels.get(null) ?? "BACKWARD";
}

/** Returns a text that is equal for equal schemas. */
export function textOf({ schema, references, metadata }: Content): string {
  const properties = Object.values(metadata?.properties ?? {});
  return [schema, ...references.map(nameOf), ...properties].join(" with ");
}

export function nameOf({ subject, version }: SubjectVersion): string {
  return `${subject}/${version}`;
}

/** Returns a version that keeps the subject from accepting the schema, if there is one. */
export function findConflict(
  state: RegistryState,
  { subject, schema }: { readonly subject: string; readonly schema: string },
): ModelVersion | undefined {
  const level = levelOf(state, subject);
  const live = liveVersionsOf(state, subject);
  return (level.endsWith("TRANSITIVE") ? live : live.slice(-1)).find(
    (old) =>
      (/BACKWARD|FULL/.test(level) && unreadableFields(schema, old.schema).length > 0) ||
      (/FORWARD|FULL/.test(level) && unreadableFields(old.schema, schema).length > 0),
  );
}

interface Field {
  readonly name: string;
  readonly default?: unknown;
}

/** As in Avro, a reader needs a default for each field that the writer lacks. */
export function unreadableFields(reader: string, writer: string): string[] {
  const written = new Set(fieldsOf(writer).map(({ name }) => name));
  return fieldsOf(reader)
    .filter((field) => !written.has(field.name) && !("default" in field))
    .map(({ name }) => name);
}

function fieldsOf(schema: string): readonly Field[] {
  return (JSON.parse(schema) as { fields?: readonly Field[] } | null)?.fields ?? [];
}
