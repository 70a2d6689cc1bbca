// Reads the bucket directly. It shares only types with the production code for these formats.

import { type Offset, recordBatchBytesMax, utf8Decode, type Uuid } from "@sordini/base";
import { nodeCompression } from "@sordini/compression";
import type { PartitionRef } from "@sordini/metadata";
import { type BatchHeader, iterateBatches, iterateRecords, recordBytesOf } from "@sordini/records";
import type { Backup, BackupPartition, Extent, Footer, Manifest } from "@sordini/object-storage";
import { InvariantViolation } from "../cluster-view.ts";
import { type PlainRecord, plainRecordOf } from "./records.ts";

/** The copy of a partition that a pointer or a backup names. */
export interface RemoteCopy extends PartitionRef, Pick<BackupPartition, "tail" | "omitted"> {
  readonly manifest: string | null;
  readonly logStart: Offset;
  readonly end: Offset;
}

interface StoredBatch {
  readonly header: BatchHeader;
  readonly records: readonly PlainRecord[];
}

const decompression = { compression: nodeCompression, bytesMax: recordBatchBytesMax };

/** Decodes the stored objects. Its methods throw InvariantViolation (I97) for a missing one. */
export class Bucket {
  readonly objects: ReadonlyMap<string, Uint8Array>;
  readonly #clusterId: Uuid;
  readonly #documents = new WeakMap<Uint8Array, unknown>();
  readonly #batches = new WeakMap<Uint8Array, readonly StoredBatch[]>();

  constructor(objects: ReadonlyMap<string, Uint8Array>, clusterId: Uuid) {
    this.objects = objects;
    this.#clusterId = clusterId;
  }

  backupAt(name: string): Backup {
    return this.#documentAt(name) as Backup;
  }

  /** Returns the names of the objects that a reader of the copy needs. */
  namesOf(copy: RemoteCopy): string[] {
    const files = this.#allExtentsOf(copy).map(({ file }) => file);
    if (copy.manifest !== null) files.unshift(copy.manifest);
    return files.map((file) => this.#nameOf(copy, file));
  }

  /** Like `namesOf`, but includes the objects below the log start, and skips missing ones. */
  listedBy(copy: RemoteCopy): string[] {
    const tail = (copy.tail ?? []).map(({ file }) => this.#nameOf(copy, file));
    return [
      ...this.#listedIn(copy, copy.manifest),
      ...tail.filter((name) => this.objects.has(name)),
    ];
  }

  #listedIn(copy: RemoteCopy, file: string | null): string[] {
    const name = this.#nameOf(copy, file ?? "");
    if (!this.objects.has(name)) return [];
    const listed = (this.#documentAt(name) as Manifest).extents.flatMap((each) =>
      each.level > 0 ? this.#listedIn(copy, each.file) : this.#nameOf(copy, each.file),
    );
    return [name, ...listed.filter((each) => this.objects.has(each))];
  }

  /** Returns what a `read_committed` consumer of the copy receives. */
  recordsOf(copy: RemoteCopy): PlainRecord[] {
    const isOmitted = ({ isTransactional, producerId, baseOffset }: BatchHeader) =>
      isTransactional &&
      (copy.omitted ?? [])
        .filter((each) => each.producerId === producerId)
        .some(({ from, to }) => from <= baseOffset && baseOffset < to);
    return this.#allExtentsOf(copy)
      .filter(({ level }) => level === 0)
      .flatMap((extent) => this.#batchesAt(this.#nameOf(copy, extent.file), extent))
      .flatMap(({ header, records }) => (isOmitted(header) ? [] : records))
      .filter(({ offset }) => offset >= copy.logStart && offset < copy.end);
  }

  /** Returns the size of the batches in the data objects that a reader needs. */
  sizeOf(copy: RemoteCopy): number {
    const objects = this.#extentsOf(copy, copy.manifest).filter(({ level }) => level === 0);
    return objects.reduce((sum, { bytes }) => sum + bytes, 0);
  }

  #allExtentsOf(copy: RemoteCopy): Extent[] {
    return [...this.#extentsOf(copy, copy.manifest), ...(copy.tail ?? [])];
  }

  #extentsOf(copy: RemoteCopy, file: string | null): Extent[] {
    if (file === null) return [];
    return (this.#documentAt(this.#nameOf(copy, file)) as Manifest).extents
      .filter(({ to }) => to > copy.logStart)
      .flatMap((each) => [each, ...this.#extentsOf(copy, each.level > 0 ? each.file : null)]);
  }

  #batchesAt(name: string, extent: Extent): readonly StoredBatch[] {
    const bytes = this.#bytesAt(name);
    const known = this.#batches.get(bytes);
    if (known !== undefined) return known;
    const { aborted } = parse(
      bytes.subarray(extent.bytes, extent.bytes + extent.footerBytes),
    ) as Footer;
    const batches = [...iterateBatches(bytes.subarray(0, extent.bytes))].flatMap((batch) => {
      const { producerId, baseOffset, isControl, isTransactional } = batch.header;
      const isAborted = aborted
        .filter((each) => each.producerId === producerId)
        .some((each) => each.firstOffset <= baseOffset && baseOffset < each.markerOffset);
      if (isControl || (isTransactional && isAborted)) return [];
      const stored = iterateRecords(recordBytesOf(bytes, batch, decompression), batch.header);
      return { header: batch.header, records: Array.from(stored, plainRecordOf) };
    });
    this.#batches.set(bytes, batches);
    return batches;
  }

  #documentAt(name: string): unknown {
    const bytes = this.#bytesAt(name);
    if (!this.#documents.has(bytes)) this.#documents.set(bytes, parse(bytes));
    return this.#documents.get(bytes);
  }

  #bytesAt(name: string): Uint8Array {
    const bytes = this.objects.get(name);
    if (bytes === undefined) throw new InvariantViolation("I97", `${name} is in use, but missing`);
    return bytes;
  }

  #nameOf({ topicId, partition }: PartitionRef, file: string): string {
    return `${this.#clusterId}/topics/${topicId}/${partition}/${file}`;
  }
}

/** Returns the partitions of a backup, each with its topic. */
export function copiesOf({ topics }: Backup) {
  return topics.flatMap((topic) =>
    topic.partitions.map((each, partition) => ({
      ...each,
      topicId: topic.topicId,
      partition,
      topic,
    })),
  );
}

/** Parses the last line, which is the manifest if the bytes are a whole data object. */
function parse(bytes: Uint8Array): unknown {
  return JSON.parse(utf8Decode(bytes.subarray(bytes.lastIndexOf(0x0a))));
}
