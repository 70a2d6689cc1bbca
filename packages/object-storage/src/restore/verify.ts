import { isBatchIntact } from "@sordini/records";
import type { Backup } from "../format/backup.ts";
import { corruptObject } from "../format/documents.ts";
import type { Extent } from "../format/manifest.ts";
import { ObjectStoreError } from "../format/object-store.ts";
import { eachConcurrently, type SourcePorts } from "./ports.ts";
import {
  committedBlocksOf,
  dataObjectsOf,
  type StoredPartition,
  storedPartitionsOf,
} from "./read-partition.ts";

export interface Verification {
  objectCount: number;
  bytes: number;
  /** One sentence for each corrupt or missing object. */
  readonly errors: string[];
}

/** Downloads and checks everything that a restore needs. It rejects if the store is unavailable. */
export async function verifyBackup(
  ports: SourcePorts,
  backup: Backup,
  onProgress?: (bytes: number) => void,
): Promise<Verification> {
  const result: Verification = { objectCount: 0, bytes: 0, errors: [] };
  const partitions = backup.topics.flatMap((topic) =>
    storedPartitionsOf(ports, backup, topic).map((source) => ({ topic, source })),
  );
  await eachConcurrently(partitions, async ({ topic, source }, isStopped) => {
    const report = (error: unknown): void => {
      if (!(error instanceof ObjectStoreError)) throw error;
      if (error.kind !== "corrupt" && error.kind !== "missing") throw error;
      result.errors.push(`${topic.name}-${source.partition}: ${error.message}`);
    };
    try {
      for await (const extent of dataObjectsOf(source, 0, report)) {
        if (isStopped()) return;
        await verifyObject(source, extent).catch(report);
        result.objectCount += 1;
        result.bytes += extent.bytes;
        onProgress?.(result.bytes);
      }
    } catch (error) {
      report(error);
    }
  });
  return result;
}

async function verifyObject(source: StoredPartition, extent: Extent): Promise<void> {
  let next = 0;
  for await (const batches of committedBlocksOf(source, extent, 0)) {
    for (const { header, bytes } of batches) {
      const isInOrder = header.baseOffset >= next && header.nextOffset <= extent.to;
      if (!isInOrder || !isBatchIntact(bytes, 0, source.crc32c)) {
        const reason = `the batch at offset ${header.baseOffset} has a wrong offset or CRC`;
        throw corruptObject(source.prefix + extent.file, reason);
      }
      next = header.nextOffset;
    }
  }
}
