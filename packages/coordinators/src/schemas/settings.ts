import { type Failure, failure, quoted } from "@sordini/base";
import {
  type CompatibilityChange,
  type CompatibilityLevel,
  compatibilityLevels,
  type CompatibilitySetting,
  metadataLengthMax,
  type ModeSetting,
  type RegistryDescription,
  type RegistryMode,
  registryModes,
  type SchemaMetadata,
  type Scope,
  schemasTopic,
  type SetModeRequest,
  type SettingRequest,
} from "@sordini/model/schemas";
import { type Change, type RegistryContext, tombstonesOf } from "./commands.ts";
import { type RegistryImage, scopeKey, latestVersionOf } from "./image.ts";
import { mergeMetadata, readOptions, versionProperty } from "./metadata.ts";
import { configValueOf, type RegistryRecord } from "./records.ts";
import { checkSubject } from "./validate.ts";

/** Returns the level that applies to a subject, or the global level for null. */
export function compatibilityOf(image: RegistryImage, subject: string | null): CompatibilityLevel {
  return configOf(image, subject).level;
}

/** Returns the level and the options of a subject. The global ones are the defaults. */
export function configOf(
  { compatibility }: RegistryImage,
  subject: string | null,
): CompatibilitySetting {
  const merged = { ...compatibility.get(scopeKey(null)), ...compatibility.get(scopeKey(subject)) };
  const { compatibilityLevel: level = "BACKWARD", ...options } = merged;
  return { level, ...options };
}

/**
 * Returns the metadata of a subject's next version. If the request has no metadata, the new version
 * inherits the metadata of the latest version.
 */
export function nextMetadata(
  image: RegistryImage,
  subject: string,
  own: SchemaMetadata | undefined,
): SchemaMetadata | undefined {
  const { defaultMetadata, overrideMetadata } = configOf(image, subject);
  const specific = own ?? latestVersionOf(image, { subject })?.metadata;
  return mergeMetadata(defaultMetadata, specific, overrideMetadata);
}

/** Sets `versionProperty` to the subject's next version, if the metadata has that property. */
export function withNextVersion(
  image: RegistryImage,
  subject: string,
  metadata: SchemaMetadata | undefined,
): SchemaMetadata | undefined {
  if (metadata?.properties?.[versionProperty] === undefined) return metadata;
  const next = (latestVersionOf(image, { subject, deleted: true })?.version ?? 0) + 1;
  return mergeMetadata(metadata, { properties: { [versionProperty]: String(next) } });
}

/** Returns the mode that applies to a subject, or the global mode for null. */
export function modeOf(image: RegistryImage, subject: string | null): RegistryMode {
  return image.mode.get(scopeKey(subject)) ?? image.mode.get(scopeKey(null)) ?? "READWRITE";
}

export function getCompatibility(
  image: RegistryImage,
  { subject, defaultToGlobal = false }: SettingRequest,
): CompatibilitySetting | Failure {
  if (subject === null || defaultToGlobal) return configOf(image, subject);
  const own = image.compatibility.get(scopeKey(subject));
  if (own !== undefined) return { level: compatibilityOf(image, subject), ...readOptions(own) };
  const message = `Subject ${quoted(subject)} has no compatibility level of its own`;
  return failure("SUBJECT_COMPATIBILITY_NOT_SET", message);
}

export function getMode(
  image: RegistryImage,
  { subject, defaultToGlobal = false }: SettingRequest,
): ModeSetting | Failure {
  if (subject === null || defaultToGlobal || image.mode.has(scopeKey(subject))) {
    return { mode: modeOf(image, subject) };
  }
  return failure("SUBJECT_MODE_NOT_SET", `Subject ${quoted(subject)} has no mode of its own`);
}

export function setCompatibility(
  image: RegistryImage,
  { subject, level, options }: Scope & CompatibilityChange,
): Change<CompatibilitySetting> | Failure {
  if (level !== undefined && level !== null && !compatibilityLevels.includes(level)) {
    const levels = compatibilityLevels.join(", ");
    const message = `Invalid compatibility level ${quoted(level)}. Use one of ${levels}.`;
    return failure("INVALID_COMPATIBILITY_LEVEL", message);
  }
  const before = image.compatibility.get(scopeKey(subject)) ?? null;
  if (options?.validateFields === true && before?.validateFields !== true) {
    return notPermitted(
      "Sordini's schema registry does not check reserved fields; remove validateFields",
    );
  }
  const compatibilityLevel = level === undefined ? before?.compatibilityLevel : level;
  const value = configValueOf({ ...before, ...options, compatibilityLevel });
  const reply = { level: level ?? compatibilityOf(image, subject) };
  const text = JSON.stringify(value);
  if (text === JSON.stringify(before)) return { records: [], reply };
  if (value === null) return clearCompatibility(image, { subject });
  if (text.length > metadataLengthMax) {
    return notPermitted(`The options are longer than ${metadataLengthMax} characters`);
  }
  const refused = checkScope(subject) ?? checkNotReadOnly(image, subject);
  return refused ?? { records: [{ kind: "compatibility", subject, value }], reply };
}

export function clearCompatibility(
  image: RegistryImage,
  { subject }: Scope,
): Change<CompatibilitySetting> | Failure {
  const records = settingTombstones(image, "compatibility", subject);
  const refused = records.length === 0 ? null : checkNotReadOnly(image, subject);
  return refused ?? { records, reply: { level: compatibilityOf(image, subject) } };
}

export function setMode(
  image: RegistryImage,
  { subject, mode, force = false }: SetModeRequest,
): Change<ModeSetting> | Failure {
  if (!registryModes.includes(mode)) {
    const message = `Invalid mode ${quoted(mode)}. Use one of ${registryModes.join(", ")}.`;
    return failure("INVALID_REGISTRY_MODE", message);
  }
  const reply = { mode };
  if (image.mode.get(scopeKey(subject)) === mode) return { records: [], reply };
  if (mode === "IMPORT" && !force && hasVersions(image, subject)) {
    return notPermitted(
      `Cannot set IMPORT mode, because ${nameOf(subject)} has schemas. Delete them, or use force.`,
    );
  }
  return checkScope(subject) ?? { records: [{ kind: "mode", subject, value: mode }], reply };
}

export function clearMode(image: RegistryImage, { subject }: Scope): Change<ModeSetting> {
  const records = settingTombstones(image, "mode", subject);
  return { records, reply: { mode: modeOf(image, subject) } };
}

/** Returns the records that remove a setting. There are none if it is not set. */
export function settingTombstones(
  image: RegistryImage,
  kind: "compatibility" | "mode",
  subject: string | null,
): RegistryRecord[] {
  if (!image[kind].has(scopeKey(subject))) return [];
  return tombstonesOf(image, { kind, subject, value: null });
}

export function checkNotReadOnly(image: RegistryImage, subject: string | null): Failure | null {
  if (modeOf(image, subject) !== "READONLY") return null;
  return notPermitted(`Cannot change ${nameOf(subject)} in READONLY mode. Set READWRITE first.`);
}

export function describeRegistry(
  image: RegistryImage,
  { topicProblem }: Pick<RegistryContext, "topicProblem">,
): RegistryDescription {
  // An open transaction may yet commit the id or the version that this registry would use next.
  const hasOtherWriter = image.hasOtherWriter || image.uncommitted.size > 0;
  return { hasOtherWriter, readOnlyReason: topicProblem ?? (hasOtherWriter ? otherWriter : null) };
}

const otherWriter =
  `The schema registry is read-only, because another registry writes to ${schemasTopic}. ` +
  "Send changes to that registry, or stop it and run `sordini schema take-over`.";

export function notPermitted(message: string): Failure {
  return failure("REGISTRY_OPERATION_NOT_PERMITTED", message);
}

function checkScope(subject: string | null): Failure | null {
  return subject === null ? null : checkSubject(subject);
}

function hasVersions(image: RegistryImage, scope: string | null): boolean {
  const subjects = scope === null ? image.bySubject.keys() : [scope];
  return subjects.some((subject) => latestVersionOf(image, { subject }) !== undefined);
}

function nameOf(subject: string | null): string {
  return subject === null ? "the registry" : `subject ${quoted(subject)}`;
}
