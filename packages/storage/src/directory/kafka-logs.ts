import { parseLogDirectoryName, parseSegmentName } from "../log/names.ts";
import { FileError, type Files } from "../ports/files.ts";

/** Files that Apache Kafka writes into a log directory, and Sordini does not. */
const kafkaFiles: ReadonlySet<string> = new Set([
  ".kafka_cleanshutdown",
  "bootstrap.checkpoint",
  "cleaner-offset-checkpoint",
  "log-start-offset-checkpoint",
  "recovery-point-offset-checkpoint",
  "replication-offset-checkpoint",
]);

/**
 * Returns a path that identifies `directory` as Apache Kafka's, or null. Kafka's meta.properties
 * looks like Sordini's, but the data is incompatible, and writing there would break it for Kafka.
 */
export async function findKafkaLogs(files: Files, directory: string): Promise<string | null> {
  for (const { name, isDirectory } of await files.list(directory)) {
    const path = `${directory}/${name}`;
    if (kafkaFiles.has(name)) return path;
    const isKafkaPartition =
      isDirectory && /-\d+$/.test(name) && parseLogDirectoryName(name) === undefined;
    if (isKafkaPartition && (await holdsSegments(files, path))) return path;
  }
  return null;
}

/** Returns the error message for a directory in which `findKafkaLogs` has found `found`. */
export function kafkaLogsMessage(directory: string, found: string): string {
  const problem = `${directory} contains Apache Kafka's logs (${found}), which Sordini cannot read`;
  return `${problem}: use an empty directory`;
}

/** An unreadable subdirectory is ignored, like any other unknown one. */
async function holdsSegments(files: Files, path: string): Promise<boolean> {
  try {
    const entries = await files.list(path);
    return entries.some(({ name }) => parseSegmentName(name)?.kind === "log");
  } catch (error) {
    if (error instanceof FileError) return false;
    throw error;
  }
}
