import {
  bounded,
  type Failure,
  failure,
  isFailure,
  type LogSink,
  type Millis,
  type Timers,
} from "@sordini/base";
import { type QuarantineKind, quarantineKinds } from "@sordini/model";
import { asStorageError, type LogId } from "@sordini/storage";
import * as v from "valibot";
import { quarantineItemsListedMax, quarantineListMsMax } from "../limits.ts";
import {
  partitionFields,
  type PeerCallRow,
  peerMethod,
  quantity,
  serving,
} from "../ports/peer-calls.ts";

/** A `QuarantinedItem` as its node knows it, without the name of its topic. */
export interface QuarantineEntry {
  readonly kind: QuarantineKind;
  readonly path: string;
  readonly sizeBytes: number;
  /** Absent for metadata. */
  readonly id?: LogId | undefined;
  readonly routine?: boolean;
}

/** What one role of a node keeps in quarantine. Both methods reject on a storage error. */
export interface QuarantineSource {
  list(): Promise<readonly QuarantineEntry[]>;
  /** Deletes the listed entries that match, and returns them. */
  delete(matches: (entry: QuarantineEntry) => boolean): Promise<readonly QuarantineEntry[]>;
}

/** The largest entries of one node. */
export interface QuarantinePage {
  readonly entries: readonly QuarantineEntry[];
  readonly omittedCount: number;
}

/** Lists the quarantine of a broker or a controller. */
export const listEntries = peerMethod<object, QuarantinePage>({
  name: "listQuarantine",
  route: "direct",
  request: v.object({}),
  response: v.object({
    entries: v.array(
      v.object({
        kind: v.picklist(quarantineKinds),
        path: v.string(),
        sizeBytes: quantity,
        id: v.optional(v.object(partitionFields)),
        routine: v.optional(v.boolean(), false),
      }),
    ),
    omittedCount: quantity,
  }),
});

/** Deletes one entry. Fails with INVALID_REQUEST unless the inventory has exactly this path. */
export const deleteEntry = peerMethod<{ readonly path: string }, { readonly sizeBytes: number }>({
  name: "deleteQuarantined",
  route: "direct",
  request: v.object({ path: v.string() }),
  response: v.object({ sizeBytes: quantity }),
});

interface NodeQuarantineOptions {
  readonly timers: Timers;
  readonly log: LogSink;
}

/**
 * The inventory of everything that a node keeps but does not serve. Both of its roles add to it,
 * and health, the metrics and the admin calls read it
 * (docs/design/replica-lifecycle.md#quarantine).
 */
export class NodeQuarantine {
  readonly peerCalls: readonly PeerCallRow[] = [
    serving(listEntries, () => this.#list()),
    serving(deleteEntry, ({ path }) => this.#delete(path)),
  ];
  readonly #options: NodeQuarantineOptions;
  readonly #sources: QuarantineSource[] = [];
  /** The callers that wait for the running read. They share it, because a disk may hang. */
  #waiters: Set<(result: readonly QuarantineEntry[] | Failure) => void> | null = null;
  #latest: readonly QuarantineEntry[] = [];

  constructor(options: NodeQuarantineOptions) {
    this.#options = options;
  }

  add(source: QuarantineSource): void {
    this.#sources.push(source);
  }

  /** Returns all entries. If the disk fails or exceeds the wait, it returns the last known ones. */
  async entries(waitMs: Millis): Promise<readonly QuarantineEntry[]> {
    await this.#read(waitMs);
    return this.#latest;
  }

  async #list(): Promise<QuarantinePage | Failure> {
    const all = await this.#read(quarantineListMsMax);
    if (isFailure<readonly QuarantineEntry[]>(all)) return all;
    const entries = all.slice(0, quarantineItemsListedMax);
    return { entries, omittedCount: all.length - entries.length };
  }

  async #delete(path: string): Promise<{ readonly sizeBytes: number } | Failure> {
    try {
      for (const source of this.#sources) {
        const [deleted] = await source.delete((entry) => entry.path === path);
        if (deleted === undefined) continue;
        const { kind, sizeBytes } = deleted;
        this.#options.log.info("Deleted quarantined data on request", { kind, path, sizeBytes });
        return { sizeBytes };
      }
    } catch (error) {
      return failure(
        "KAFKA_STORAGE_ERROR",
        `Cannot delete ${bounded(path)}: ${asStorageError(error).message}`,
      );
    }
    const advice = "Use a path exactly as `sordini quarantine list` shows it";
    return failure(
      "INVALID_REQUEST",
      `${bounded(path)} is not in the node's quarantine. ${advice}`,
    );
  }

  #read(waitMs: Millis): Promise<readonly QuarantineEntry[] | Failure> {
    const { promise, resolve } = Promise.withResolvers<readonly QuarantineEntry[] | Failure>();
    const isReading = this.#waiters !== null;
    const waiters = (this.#waiters ??= new Set()).add(resolve);
    const timer = this.#options.timers.after(waitMs, () => {
      waiters.delete(resolve);
      resolve(
        failure("KAFKA_STORAGE_ERROR", `The disk has not listed the quarantine in ${waitMs} ms`),
      );
    });
    if (!isReading) {
      void this.#readSources().then((result) => {
        this.#waiters = null;
        for (const waiter of waiters) waiter(result);
      });
    }
    return promise.finally(() => timer.cancel());
  }

  async #readSources(): Promise<readonly QuarantineEntry[] | Failure> {
    try {
      const lists = await Promise.all(this.#sources.map((source) => source.list()));
      this.#latest = lists.flat().sort((a, b) => b.sizeBytes - a.sizeBytes);
      return this.#latest;
    } catch (error) {
      const reason = asStorageError(error).message;
      this.#options.log.warn("Cannot list the quarantine", { reason });
      return failure("KAFKA_STORAGE_ERROR", `Cannot list the quarantine: ${reason}`);
    }
  }
}
