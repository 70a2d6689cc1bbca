import { randomUUID } from "node:crypto";
import type { Admin, TopicDescription } from "@sordini/client";
import { type Destination, ExportError } from "./destination.ts";
import { type Manifest, manifestSchema, readDocument } from "./documents.ts";

const manifestName = "manifest";

interface Target {
  readonly topic: string;
  readonly format: string;
  readonly destination: Destination;
}

/**
 * Returns the destination's manifest, and creates it in a new destination. Throws ExportError if
 * the destination belongs to another export, or cannot refuse a second claim.
 */
export async function openManifest(admin: Admin, target: Target): Promise<Manifest> {
  const { topic, format, destination } = target;
  const { files } = destination.paths;
  const { clusterId } = await admin.describeCluster();
  const { topicId } = await describeTopic(admin, topic);
  await checkConditionalCreate(destination);
  let manifest = await readDocument(destination, manifestName, manifestSchema);
  // An export that has begun skips the listing, which would pass every file that was deleted.
  const hasFiles = manifest === null && (await destination.hasFile());
  // Another exporter may have written the manifest, and then its first file, meanwhile.
  if (hasFiles) manifest = await readDocument(destination, manifestName, manifestSchema);
  if (manifest === null) {
    if (hasFiles) {
      throw new ExportError(
        `${files} has files, but nothing says which records they hold, so they might be ` +
          `repeated. Restore ${destination.paths.documents}, move the files away, or export to ` +
          "a new destination.",
      );
    }
    const starts: number[] = [];
    for (const { partition, offset } of await admin.listOffsets([topic], "earliest")) {
      starts[partition] = offset ?? 0;
    }
    const created: Manifest = { version: 2, id: randomUUID(), clusterId, topicId, format, starts };
    await destination.create(manifestName, JSON.stringify(created));
    return openManifest(admin, target);
  }
  if (manifest.clusterId !== clusterId) {
    throw new ExportError(
      `${files} was exported from the cluster ${manifest.clusterId}, and this is ${clusterId}. ` +
        `Connect to that cluster. ${startAgainAdvice(destination)}`,
    );
  }
  if (manifest.topicId !== topicId) throw recreatedError(target);
  if (manifest.format !== format) {
    throw new ExportError(
      `${files} has the format ${manifest.format}, and not ${format}. Use --format ` +
        `${manifest.format}, or export to a new destination.`,
    );
  }
  return manifest;
}

async function describeTopic(admin: Admin, topic: string): Promise<TopicDescription> {
  return (await admin.describeTopics([topic]))[0] as TopicDescription;
}

/** Describes the topic. Throws ExportError if it is no longer the one in the manifest. */
export async function describeSameTopic(
  options: Omit<Target, "format"> & { readonly admin: Admin; readonly manifest: Manifest },
): Promise<TopicDescription> {
  const description = await describeTopic(options.admin, options.topic);
  if (description.topicId !== options.manifest.topicId) throw recreatedError(options);
  return description;
}

/** Returns the error for a topic whose id differs from the one in the destination. */
export function recreatedError({ topic, destination }: Omit<Target, "format">): ExportError {
  return new ExportError(
    `The topic "${topic}" was deleted and created again since it was exported to ` +
      `${destination.paths.files}, so its offsets mean other records. ` +
      startAgainAdvice(destination),
  );
}

/** Says how to export a log that does not continue the exported one. */
export function startAgainAdvice({ paths }: Destination): string {
  return (
    "To export the topic as it is now, choose a new destination, or stop all exporters and " +
    `move both ${paths.files} and ${paths.documents} away.`
  );
}

async function checkConditionalCreate(destination: Destination): Promise<void> {
  const create = () => destination.create("probe", "This tests that a claim is not overwritten.\n");
  if (!(await create()) || !(await create())) return;
  throw new ExportError(
    `The store at ${destination.paths.documents} ignores "If-None-Match: *", so two exporters ` +
      "could write the same records. Export to a directory or another store, or upgrade this " +
      "one. Google Cloud Storage is not supported for this reason.",
  );
}
