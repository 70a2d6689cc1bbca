import type { Clock, Offset } from "@sordini/base";
import type {
  Acl,
  ConfigChange,
  ConfigResource,
  GroupBackup,
  RestoredJob,
  RestoredRecords,
  UserBackup,
} from "@sordini/model";
import type { Compression } from "@sordini/records";
import type { ReadPorts } from "../format/documents.ts";
import { type ObjectStore, ObjectStoreError } from "../format/object-store.ts";
import type { RetryPorts } from "../format/retries.ts";

export interface SourcePorts extends ReadPorts, RetryPorts {}

export interface RestorePorts extends SourcePorts {
  /** The restore writes only its pin, the object that keeps the backup from expiring. */
  readonly store: ObjectStore;
  readonly target: RestoreTarget;
  readonly clock: Pick<Clock, "wallMs">;
  readonly compression: Compression;
}

/** The cluster that is restored. Its methods retry, and reject with errors that have a `code`. */
export interface RestoreTarget {
  readonly admin: TargetAdmin;
  /** Returns the committed log end. The batches are appended only if they began at the log end. */
  append(topic: string, records: RestoredRecords): Promise<Offset>;
  restoreGroup(group: GroupBackup): Promise<unknown>;
  restoreUser(user: UserBackup): Promise<unknown>;
  schedule(topic: string, jobs: readonly RestoredJob[]): Promise<void>;
}

export interface NewTopic {
  readonly name: string;
  readonly partitions: number;
  /** Without it, the default of the target applies. */
  readonly replicationFactor?: number;
  readonly config: Readonly<Record<string, string>>;
}

export interface ConfigEntry {
  readonly key: string;
  readonly value: string | null;
  readonly source: string;
  /** If the topic sets the value itself, the one that would apply otherwise. */
  readonly overriddenValue?: string;
}

type List<T> = Promise<readonly Readonly<T>[]>;

/** The part of the SDK's `Admin` that a restore uses. */
export interface TargetAdmin {
  describeCluster(): Promise<{
    readonly clusterId: string;
    readonly brokers: readonly { readonly fenced: boolean; readonly mode: string }[];
  }>;
  listTopics(): List<{ name: string; topicId: string }>;
  listGroups(): List<{ group: string; type: string; state: string }>;
  listOffsets(
    topics: readonly string[],
    at: "latest",
  ): List<{ partition: number; offset: Offset | null }>;
  createTopics(
    topics: readonly NewTopic[],
    options?: { readonly validateOnly: boolean },
  ): List<{ topicId: string | null; replicationFactor: number }>;
  describeConfigs(resources: readonly ConfigResource[]): List<{ entries: readonly ConfigEntry[] }>;
  alterConfigs(changes: readonly ConfigChange[]): Promise<void>;
  describeUsers(): List<{ name: string }>;
  alterQuotas(changes: readonly { entity: object; limits: object }[]): Promise<void>;
  importAcls(acls: readonly Acl[]): Promise<void>;
}

/** A restore cannot continue until the user has decided or changed something. */
export class RestoreError extends Error {
  override readonly name = "RestoreError";
}

/** Returns whether the target has failed with this Kafka error. */
export function hasCode(error: unknown, code: string): error is Error {
  return error instanceof Error && "code" in error && error.code === code;
}

/** Returns whether an object is missing or corrupt, as opposed to its store being unusable. */
export function isLoss(error: unknown): error is ObjectStoreError {
  return error instanceof ObjectStoreError && ["missing", "corrupt"].includes(error.kind);
}

/** Splits `items` into consecutive chunks of at most `size` items. */
export function* chunksOf<T>(items: readonly T[], size: number): Generator<T[]> {
  for (let start = 0; start < items.length; start += size) yield items.slice(start, start + size);
}
