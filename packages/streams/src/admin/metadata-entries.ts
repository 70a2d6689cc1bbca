// The topic `<app>-metadata` is a log of JSON entries. Instances append to it without a lock, and
// agree because they all replay it by the same rules: the first header wins, and so does the first
// manifest of each revision.

import { type EntryTopicIds, streamsEntryFormat } from "@sordini/model";
import { statusTopicOf } from "@sordini/model/internal-topics";
import * as v from "valibot";
import type { KeyPin } from "../contracts/task.ts";
import { StreamsError } from "../errors.ts";
import { findPart, type Manifest, manifestSchema } from "./manifest.ts";
import type { SourceStart } from "./start-offsets.ts";

export type MetadataEntry =
  /** The first entry. It marks the topic as the app's own. */
  | { readonly kind: "header"; readonly app: string; readonly secret: string }
  /** Written before topics are created, so that they are known to be the app's after a crash. */
  | { readonly kind: "reserve"; readonly topics: readonly string[] }
  | ManifestEntry
  /** Written before the records with these keys are committed. */
  | { readonly kind: "keys"; readonly pins: readonly KeyPin[] }
  /** Written after the first commit of source partitions, which are named like `orders-0`. */
  | { readonly kind: "started"; readonly partitions: readonly string[] };

/** Written after all of its topics have been created. */
interface ManifestEntry extends EntryTopicIds {
  readonly kind: "manifest";
  readonly revision: number;
  readonly manifest: Manifest;
  /** The start offsets of the user's topics that no earlier revision has as a source. */
  readonly sourceStarts: readonly SourceStart[];
}

/** The result of replaying an app's entries. */
export interface AppMetadata {
  readonly app: string;
  /** Authenticates the queries between instances. */
  readonly secret: string;
  /** The internal topics that the app has created or was about to create. */
  readonly reserved: ReadonlySet<string>;
  /** The number of accepted manifests. */
  readonly revision: number;
  readonly manifest: Manifest | null;
  /** The id that each internal topic of the manifest had when it was created. */
  readonly topicIds: ReadonlyMap<string, string>;
  /** The start offsets of each of the user's topics that has ever been a source. */
  readonly sourceStarts: readonly SourceStart[];
  /** The source partitions for which the app has committed an offset. */
  readonly started: ReadonlySet<string>;
  /** The pins in log order, including those that contradict an earlier one and are ignored. */
  readonly keyPins: readonly KeyPin[];
}

const formatVersion = 2;

export function encodeEntry(entry: MetadataEntry): string {
  return JSON.stringify({ format: streamsEntryFormat, version: formatVersion, ...entry });
}

/** Returns null unless the text is a valid entry of `app`. Throws for another format. */
export function decodeEntry(app: string, text: string): MetadataEntry | null {
  const entry = parseJson(text);
  if (!isObject(entry) || entry.format !== streamsEntryFormat) return null;
  if (isCount(entry.version) && entry.version > formatVersion) {
    throw new StreamsError(
      "INVALID_INTERNAL_TOPIC",
      `A newer version of @sordini/streams wrote the metadata of app "${app}". ` +
        "Upgrade the package.",
    );
  }
  if (isCount(entry.version) && entry.version < formatVersion) {
    throw new StreamsError(
      "INVALID_INTERNAL_TOPIC",
      `A development version of @sordini/streams wrote the metadata of app "${app}". ` +
        "Reset the app with that version, which deletes its state.",
    );
  }
  return entry.version === formatVersion && isEntry(app, entry) ? entry : null;
}

/** Returns the metadata of an app that has written only its header. */
export function initialMetadata({ app, secret }: Pick<AppMetadata, "app" | "secret">): AppMetadata {
  return {
    app,
    secret,
    reserved: new Set(),
    revision: 0,
    manifest: null,
    topicIds: new Map(),
    sourceStarts: [],
    started: new Set(),
    keyPins: [],
  };
}

export function applyEntry(metadata: AppMetadata, entry: MetadataEntry): AppMetadata {
  switch (entry.kind) {
    case "header":
      return metadata;
    case "reserve":
      return { ...metadata, reserved: new Set([...metadata.reserved, ...entry.topics]) };
    case "manifest":
      return entry.revision === metadata.revision + 1 ? applyManifest(metadata, entry) : metadata;
    case "keys":
      return { ...metadata, keyPins: [...metadata.keyPins, ...entry.pins] };
    case "started":
      return { ...metadata, started: new Set([...metadata.started, ...entry.partitions]) };
  }
}

/** A part that the manifest no longer has was reset, so everything about its topic is forgotten. */
function applyManifest(metadata: AppMetadata, entry: ManifestEntry): AppMetadata {
  const { revision, manifest } = entry;
  const isKept = (topic: string) =>
    findPart(manifest, topic) !== undefined || findPart(metadata.manifest, topic) === undefined;
  const topicIds = [...metadata.topicIds].filter(([topic]) => isKept(topic));
  return {
    ...metadata,
    revision,
    manifest,
    reserved: new Set([...metadata.reserved].filter(isKept)),
    topicIds: new Map([...topicIds, ...Object.entries(entry.topicIds)]),
    sourceStarts: [...metadata.sourceStarts, ...entry.sourceStarts],
    started: new Set([...metadata.started].filter((name) => isKept(name.replace(/-\d+$/, "")))),
  };
}

type Fields = Readonly<Record<string, unknown>>;

function isEntry(app: string, entry: Fields): entry is Fields & MetadataEntry {
  switch (entry.kind) {
    case "header":
      return entry.app === app && isText(entry.secret);
    case "reserve":
      return isListOf(entry.topics, (topic) => isInternalName(app, topic));
    case "manifest":
      return (
        isCount(entry.revision) &&
        isManifest(app, entry.manifest) &&
        isObject(entry.topicIds) &&
        Object.values(entry.topicIds).every(isText) &&
        isListOf(entry.sourceStarts, isSourceStart)
      );
    case "keys":
      return isListOf(entry.pins, isKeyPin);
    case "started":
      return isListOf(entry.partitions, isText);
    default:
      return false;
  }
}

function isManifest(app: string, manifest: unknown): boolean {
  return (
    v.is(manifestSchema, manifest) &&
    manifest.parts.every(({ topic }) => isInternalName(app, topic))
  );
}

function isKeyPin(pin: unknown): boolean {
  return (
    isObject(pin) &&
    [pin.subject, pin.key, pin.value].every(Number.isSafeInteger) &&
    isListOf(pin.rules, isText) &&
    (pin.rules as string[]).length > 0
  );
}

function isSourceStart(start: unknown): boolean {
  return (
    isObject(start) &&
    isText(start.topic) &&
    isText(start.topicId) &&
    isListOf(start.offsets, (offset) => offset === 0 || isCount(offset))
  );
}

/** A reset deletes the topics that entries name, so an entry must not name arbitrary topics. */
function isInternalName(app: string, topic: unknown): boolean {
  if (topic === statusTopicOf(app)) return true;
  return isText(topic) && topic.startsWith(`${app}-`) && /-(changelog|repartition)$/.test(topic);
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function isObject(value: unknown): value is Fields {
  return typeof value === "object" && value !== null;
}

function isText(value: unknown): value is string {
  return typeof value === "string" && value !== "";
}

function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) > 0;
}

function isListOf(value: unknown, isItem: (item: unknown) => boolean): boolean {
  return Array.isArray(value) && value.every(isItem);
}
