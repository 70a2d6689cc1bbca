import { isFailure } from "@sordini/base";
import type { LogDirectory, LogDirectoryEvents, PartitionLog } from "@sordini/storage";

/**
 * Counts the logs that a broker accesses in one event-loop tick, as a measure of the partitions
 * that it works on. The broker receives proxies of the real log directory and its logs.
 */
export class TouchedLogs {
  readonly #isInTick: () => boolean;
  readonly #touched = new Set<PartitionLog>();
  /** The broker compares logs by identity, so each log has exactly one proxy. */
  readonly #watched = new WeakMap<PartitionLog, PartitionLog>();

  constructor(isInTick: () => boolean) {
    this.#isInTick = isInTick;
  }

  /** Returns the number of logs accessed since the previous call. */
  take(): number {
    const { size } = this.#touched;
    this.#touched.clear();
    return size;
  }

  directory(directory: LogDirectory): LogDirectory {
    return withMembers(directory, {
      get: (id) => this.#watch(directory.get(id)),
      logs: () => Array.from(directory.logs(), (log) => this.#watch(log)),
      create: async (id, config) => {
        const created = await directory.create(id, config);
        return isFailure<PartitionLog>(created) ? created : this.#watch(created);
      },
    });
  }

  events(events: LogDirectoryEvents): LogDirectoryEvents {
    return withMembers(events, {
      onCorruptRead: (log) => events.onCorruptRead?.(this.#watch(log)),
      onProgress: (logs) => events.onProgress(logs.map((log) => this.#watch(log))),
    });
  }

  #watch<L extends PartitionLog | undefined>(log: L): L;
  #watch(log: PartitionLog | undefined): PartitionLog | undefined {
    if (log === undefined) return undefined;
    const known = this.#watched.get(log);
    if (known !== undefined) return known;
    const watched = withMembers(log, {}, (member) => {
      if (member !== "id" && this.#isInTick()) this.#touched.add(log);
    });
    this.#watched.set(log, watched);
    return watched;
  }
}

/** Returns a proxy of `target` that overrides `members` and reports each access to `onUse`. */
function withMembers<T extends object>(
  target: T,
  members: Partial<T>,
  onUse: (member: string | symbol) => void = () => undefined,
): T {
  return new Proxy(target, {
    get(_, key) {
      onUse(key);
      if (Object.hasOwn(members, key)) return Reflect.get(members, key);
      const value: unknown = Reflect.get(target, key, target);
      return typeof value === "function" ? value.bind(target) : value;
    },
  });
}
