import type { Backup } from "../format/backup.ts";
import { eachBySize } from "./concurrency.ts";
import type { SourcePorts } from "./ports.ts";
import {
  describeLoss,
  isLost,
  readPartition,
  storedPartitionsOf,
  withDownloadLimit,
} from "./read-partition.ts";

export interface Verification {
  /** The number and the size of the data objects that could be read. */
  objectCount: number;
  bytes: number;
  /** One sentence for each range of offsets whose object is corrupt or missing. */
  readonly errors: string[];
}

/** Reads everything exactly as a restore does. It rejects if the store is unavailable. */
export async function verifyBackup(
  ports: SourcePorts,
  backup: Backup,
  onProgress?: (bytes: number) => void,
): Promise<Verification> {
  const result: Verification = { objectCount: 0, bytes: 0, errors: [] };
  const limited = withDownloadLimit(ports);
  const partitions = backup.topics.flatMap((topic) =>
    storedPartitionsOf(limited, backup, topic).map((source) => ({ topic, source })),
  );
  await eachBySize(
    partitions,
    async ({ topic, source }, isStopped) => {
      let lastFile = "";
      for await (const each of readPartition(source, 0)) {
        if (isStopped()) return;
        if (isLost(each)) {
          result.errors.push(describeLoss(`${topic.name}-${source.partition}`, each));
        } else if (each.extent.file !== lastFile) {
          lastFile = each.extent.file;
          result.objectCount += 1;
          result.bytes += each.extent.bytes;
          onProgress?.(result.bytes);
        }
      }
    },
    ({ source }) => source.bytes,
  );
  return result;
}
