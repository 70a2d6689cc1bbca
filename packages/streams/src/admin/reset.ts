import { counted } from "@sordini/base";
import { type ClientApi, SordiniError } from "@sordini/client";
import { listed, StreamsError } from "../errors.ts";
import {
  countMembers,
  findTopics,
  ignoreMissingTopic,
  listTopics,
  recoverFrom,
} from "./cluster.ts";
import { internalTopicsOf } from "./manifest.ts";
import type { AppMetadata } from "./metadata-entries.ts";
import { findConflictingClaims, metadataTopicOf, readMetadata } from "./metadata-topic.ts";

/** The options of `resetApp`. */
export interface ResetOptions {
  /** Reports what would be deleted, without deleting it. Default: false. */
  readonly dryRun?: boolean;
}

/** What `resetApp` has deleted. */
export interface ResetSummary {
  /** The internal topics, with the metadata topic last. Empty if there is no such app. */
  readonly topics: readonly string[];
  /** The number of partitions that had a committed offset. */
  readonly offsetCount: number;
}

/**
 * Deletes an app's internal topics and its consumer group, so that its next start processes the
 * sources again with empty state. Sources, sinks and the dead-letter topic are not changed. State
 * directories need no cleaning, because an instance notices that a changelog has been recreated.
 *
 * If a permission is missing, it deletes nothing. After any other failure, call it again: the app
 * is either intact or refuses to run until then. Rejects with `APP_RUNNING` while the app has
 * instances, and with `INVALID_INTERNAL_TOPIC` if `<name>-metadata` is not a Streams app's topic.
 */
export async function resetApp(
  client: ClientApi,
  name: string,
  { dryRun = false }: ResetOptions = {},
): Promise<ResetSummary> {
  const admin = client.admin();
  const metadataTopic = metadataTopicOf(name);
  // Without the metadata topic, a group of this name belongs to ordinary consumers.
  if ((await findTopics(client, [metadataTopic])).size === 0) return { topics: [], offsetCount: 0 };
  const metadata = await readMetadata(client, name);
  const memberCount = await countMembers(client, name);
  if (memberCount > 0) {
    throw new StreamsError(
      "APP_RUNNING",
      `Cannot reset app "${name}", because it has ${counted(memberCount, "running instance")}. ` +
        "Stop all instances first. A killed instance counts until its session expires.",
    );
  }
  const topics = metadata === null ? [] : await findOwnTopics(client, metadata);
  const offsets = await admin.listGroupOffsets(name);
  if (!dryRun) {
    await checkMayDelete(client, name, [...topics, metadataTopic]);
    const deleteGroup = () => admin.deleteGroups([name]).catch(recoverFrom("GROUP_ID_NOT_FOUND"));
    // The group is deleted first, because its permission has not been checked. Until the metadata
    // topic is deleted, an instance then stops with MISSING_OFFSETS or MISSING_TOPIC.
    await deleteGroup();
    if (topics.length > 0) await admin.deleteTopics(topics).catch(ignoreMissingTopic);
    // An instance that has started meanwhile may have committed in partitions that were new to it.
    await deleteGroup();
    await admin.deleteTopics([metadataTopic]).catch(ignoreMissingTopic);
  }
  return { topics: [...topics, metadataTopic], offsetCount: offsets.length };
}

/** Rejects unless the client may delete the topics. DeleteRecords needs the same permission. */
async function checkMayDelete(
  client: ClientApi,
  app: string,
  topics: readonly string[],
): Promise<void> {
  // No record precedes offset 0, so this deletes nothing.
  const deletions = topics.map((topic) => ({ topic, partition: 0, beforeOffset: 0 }));
  const results = await client.admin().deleteRecords(deletions);
  const denied = results.filter(({ error }) => error?.code === "TOPIC_AUTHORIZATION_FAILED");
  if (denied.length === 0) return;
  throw new SordiniError(
    "TOPIC_AUTHORIZATION_FAILED",
    `Cannot reset app "${app}" without the Delete permission on ` +
      `${listed(denied.map(({ topic }) => topic))}. Nothing was deleted.`,
  );
}

/** Returns the app's changelog, repartition and status topics that still exist. */
async function findOwnTopics(client: ClientApi, metadata: AppMetadata): Promise<string[]> {
  const recorded = internalTopicsOf(metadata.app, metadata.manifest).map(({ name }) => name);
  const own = [...(await findTopics(client, recorded)).keys()];

  // The app has never written to a topic that it has claimed but not recorded. If such a topic has
  // records or another claim, it was created by something else.
  const existing = await listTopics(client);
  const pending = [...metadata.claimed].filter(
    (name) => existing.has(name) && !recorded.includes(name),
  );
  const conflicts = await findConflictingClaims(client, metadata.app, pending);
  for (const name of pending) {
    const ends = await client.admin().listOffsets([name], "latest");
    if (!conflicts.has(name) && ends.every(({ offset }) => offset === 0)) own.push(name);
  }
  return own.sort();
}
