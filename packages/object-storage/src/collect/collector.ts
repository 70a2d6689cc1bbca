import type { Millis, TopicId } from "@sordini/base";
import { internalTimeoutMs } from "@sordini/broker/feature";
import { type Image, partitionOf, type PartitionRef, remotePointerOf } from "@sordini/metadata";
import {
  callOptionsFor,
  type Extent,
  type FileOrigin,
  getManifest,
  getPage,
  ObjectStoreError,
  parseFileName,
  partitionPrefixOf,
  pinnedManifests,
  topicsPrefixOf,
  walkExtents,
} from "../format/index.ts";
import { yieldToEventLoop } from "@sordini/storage";
import { asStoreError, type RemoteContext } from "../context.ts";
import { mayBeOutdated } from "../upload/outdated-pointers.ts";
import type { StoreOwnership } from "../ownership/store-ownership.ts";

/** The files of one partition that may be garbage, and the manifests that may reach them. */
interface Candidates {
  readonly files: Set<string>;
  readonly manifests: Set<string>;
}

const concurrentCallsMax = 8;
const namesPerTickMax = 2000;

/**
 * Deletes the objects that no pointer and no backup reaches, and that can no longer be committed
 * (I97). One pass finds them, and a second one confirms that after the grace period. It runs only
 * on the broker that holds the lease.
 */
export class Collector {
  deletedObjects = 0;
  /** The last error of the latest scan of the store, or null. The affected objects were kept. */
  error: string | null = null;
  readonly #context: RemoteContext;
  readonly #lease: StoreOwnership;
  /** The names that await their second pass. There are at most about twice `collectWindow`. */
  #unreachable: string[] = [];
  /** The name after which the listing continues. It is empty once the whole store is scanned. */
  #cursor = "";
  #scanError: string | null = null;
  #isStopped = false;

  constructor(context: RemoteContext, lease: StoreOwnership) {
    this.#context = context;
    this.#lease = lease;
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** Runs one pass, and returns the pause before the next one. */
  async runPass(): Promise<Millis> {
    const { limits } = this.#context;
    if (!this.#mayRun) {
      this.#unreachable = [];
      this.error = null;
      return limits.collectIntervalMs;
    }
    try {
      if (this.#unreachable.length > 0) await this.#deleteConfirmed();
      await this.#scan();
    } catch (error) {
      this.#onError(error);
    }
    if (this.#cursor === "") {
      this.error = this.#scanError;
      this.#scanError = null;
    }
    return this.#unreachable.length > 0 ? limits.collectGraceMs : limits.collectIntervalMs;
  }

  get #mayRun(): boolean {
    return !this.#isStopped && this.#lease.isResponsible;
  }

  async #scan(): Promise<void> {
    const { store, view, limits } = this.#context;
    const prefix = topicsPrefixOf(view.clusterId);
    do {
      const names: string[] = [];
      let after = this.#cursor;
      let hasMore = true;
      while (hasMore && names.length < limits.collectWindow && this.#mayRun) {
        const page = await store.list(prefix, { ...callOptionsFor(), after });
        for (const { name } of page.objects) names.push(name);
        after = names.at(-1) ?? after;
        hasMore = page.hasMore;
      }
      this.#unreachable = this.#unreachable.concat(await this.#unreachableAmong(names));
      this.#cursor = hasMore ? after : "";
    } while (
      this.#cursor !== "" &&
      this.#unreachable.length < limits.collectWindow &&
      this.#mayRun
    );
  }

  async #deleteConfirmed(): Promise<void> {
    const confirmed = await this.#unreachableAmong(this.#unreachable);
    this.#unreachable = [];
    if (!(await this.#lease.mayDelete())) return;
    await this.#forEach(confirmed, async (name) => {
      await this.#context.store.delete(name, callOptionsFor());
      this.deletedObjects += 1;
    });
  }

  /**
   * Returns the names that no pointer and no backup needs. Rejects if a backup is unreadable. An
   * unreadable manifest protects all objects of its partition.
   */
  async #unreachableAmong(names: readonly string[]): Promise<string[]> {
    const { sync, view } = this.#context;
    if (names.length === 0 || !this.#mayRun) return [];
    if (!(await sync.barrier(internalTimeoutMs))) {
      throw new ObjectStoreError("unavailable", "This broker's metadata may be out of date");
    }
    const byPrefix = await this.#candidatesAmong(names, view.image);
    for await (const pin of pinnedManifests(this.#context, view.clusterId)) {
      byPrefix.get(partitionPrefixOf(pin))?.manifests.add(pin.manifest);
    }
    const unreachable: string[] = [];
    await this.#forEach([...byPrefix], async ([prefix, candidates]) => {
      await this.#removeReachable(prefix, candidates);
      for (const file of candidates.files) unreachable.push(prefix + file);
    });
    return unreachable;
  }

  async #candidatesAmong(names: readonly string[], image: Image): Promise<Map<string, Candidates>> {
    const deleted = new Set<TopicId>(image.deletedTopics);
    const byPrefix = new Map<string, Candidates>();
    for (const [index, name] of names.entries()) {
      if (index % namesPerTickMax === 0) await yieldToEventLoop(this.#context.timers);
      const [, prefix = "", topicId = "", partition, file = ""] = namePattern.exec(name) ?? [];
      const origin = parseFileName(file);
      if (origin === null) continue;
      const ref = { topicId, partition: Number(partition) };
      // A quorum recovery may have lost the topic, so only a recorded deletion frees its objects.
      if (image.topics.has(topicId) ? !isDecided(image, ref, origin) : !deleted.has(topicId))
        continue;
      const candidates = byPrefix.get(prefix) ?? { files: new Set(), manifests: new Set() };
      byPrefix.set(prefix, candidates);
      candidates.files.add(file);
      const current = remotePointerOf(image, ref)?.manifest;
      if (current !== undefined) candidates.manifests.add(current);
    }
    return byPrefix;
  }

  async #removeReachable(prefix: string, { files, manifests }: Candidates): Promise<void> {
    const { store, crc32c } = this.#context;
    const source = { store, crc32c, prefix };
    const visited = new Set<string>();
    const readPage = async (page: Extent) => {
      if (visited.has(page.file)) return [];
      visited.add(page.file);
      return getPage(source, page);
    };
    for (const manifest of manifests) files.delete(manifest);
    for (const manifest of manifests) {
      if (files.size === 0) return;
      const { extents } = await getManifest(source, manifest);
      for await (const { file } of walkExtents(extents, { readPage })) files.delete(file);
      // No manifest lists another one, so the remaining backups need not be downloaded.
      if ([...files].every((file) => file.endsWith(".manifest"))) return;
    }
  }

  /** Runs `work` on a few items at a time. An error is recorded, and the other items continue. */
  async #forEach<T>(items: readonly T[], work: (item: T) => Promise<void>): Promise<void> {
    const remaining = items.values();
    const run = async (): Promise<void> => {
      for (const item of remaining) {
        if (this.#mayRun) await work(item).catch((error: unknown) => this.#onError(error));
      }
    };
    await Promise.all(Array.from({ length: concurrentCallsMax }, run));
  }

  #onError(error: unknown): void {
    const { message: reason } = asStoreError(error);
    if (this.#scanError === null && !this.#isStopped) {
      this.#context.log.warn("Cannot delete unused objects from the object store", { reason });
    }
    this.#scanError = reason;
    this.error = reason;
  }
}

const namePattern = /^([^/]+\/topics\/([^/]+)\/(\d+)\/)([^/]+)$/;

/** Returns true if the commit for which a file was written has happened, or no longer can. */
function isDecided(image: Image, ref: PartitionRef, origin: FileOrigin): boolean {
  const state = partitionOf(image, ref);
  const pointer = remotePointerOf(image, ref);
  if (state === undefined || mayBeOutdated(image, ref, pointer)) return false;
  if (origin.leaderEpoch !== state.leaderEpoch) return origin.leaderEpoch < state.leaderEpoch;
  return origin.sequence <= (pointer?.sequence ?? 0);
}
