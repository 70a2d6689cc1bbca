import type { Millis } from "@sordini/base";
import type { Image } from "@sordini/metadata";
import type { Backup } from "@sordini/object-storage";
import { InvariantViolation } from "../cluster-view.ts";
import { type Bucket, copiesOf, type RemoteCopy } from "./bucket.ts";

export interface ReachabilityOptions {
  readonly bucket: Bucket;
  readonly image: () => Image;
  /** Returns true if a backup that was created at this time may be deleted. */
  readonly mayHaveExpired: (createdAtMs: Millis) => boolean;
  readonly onBackup: (backup: Backup) => void;
}

/** Checks that no object changes (I93), and that none is deleted while it is reachable (I97). */
export class Reachability {
  /** The finished backups, by the names of their documents. */
  readonly backups = new Map<string, Backup>();
  readonly #options: ReachabilityOptions;

  constructor(options: ReachabilityOptions) {
    this.#options = options;
  }

  afterPut(name: string, previous: Uint8Array | undefined): void {
    const { bucket, onBackup, mayHaveExpired } = this.#options;
    if (previous && Buffer.compare(previous, bucket.objects.get(name) as Uint8Array) !== 0) {
      throw new InvariantViolation("I93", `${name} was overwritten with other content`);
    }
    if (!name.endsWith(".done")) return;
    const document = documentOf(name);
    // A summary can arrive after its backup has expired.
    if (!bucket.objects.has(document) && mayHaveExpired(bucket.backupAt(name).createdAtMs)) return;
    const backup = bucket.backupAt(document);
    this.backups.set(document, backup);
    onBackup(backup);
  }

  beforeDelete(name: string): void {
    const { bucket, image, mayHaveExpired } = this.#options;
    const backup = this.backups.get(documentOf(name));
    if (backup !== undefined && !mayHaveExpired(backup.createdAtMs)) {
      throw new InvariantViolation("I97", `${name} was deleted within its retention`);
    }
    this.backups.delete(documentOf(name));
    const reaches = (copy: RemoteCopy) =>
      name.includes(`${copy.topicId}/${copy.partition}/`) && bucket.namesOf(copy).includes(name);
    if (currentCopies(image()).some(reaches)) {
      throw new InvariantViolation("I97", `${name} was deleted, but its pointer reaches it`);
    }
    const pinning = [...this.backups.values()].find((each) => copiesOf(each).some(reaches));
    if (pinning === undefined) return;
    throw new InvariantViolation("I97", `${name} was deleted, but is in the backup ${pinning.id}`);
  }

  /** Returns the objects of partitions that no pointer and no backup, finished or not, lists. */
  findOrphans(): string[] {
    const { bucket, image } = this.#options;
    const names = [...bucket.objects.keys()];
    const documents = names.filter((name) => name.endsWith(".backup"));
    const pinned = documents.flatMap((name) => copiesOf(bucket.backupAt(name)));
    const listed = [...currentCopies(image()), ...pinned].flatMap((copy) => bucket.listedBy(copy));
    const reachable = new Set(listed);
    return names.filter((name) => name.includes("/topics/") && !reachable.has(name));
  }
}

function currentCopies({ remote }: Image): RemoteCopy[] {
  const records = remote.pointers.values().flatMap((topic) => topic.values());
  return records.map(({ topicId, partition, pointer }) => ({ topicId, partition, ...pointer }));
}

function documentOf(name: string): string {
  return name.replace(/\.done$/, ".backup");
}
