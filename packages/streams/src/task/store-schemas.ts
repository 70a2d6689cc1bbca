import type { StoreChanges } from "../contracts/store.ts";
import type { TaskOptions } from "../contracts/task.ts";

const schemasKey = "!schemas";

/**
 * Lists in each store the registered schemas that its values may have been written with, so that a
 * hydrated task can load them without reading the whole store.
 */
export class StoreSchemas {
  readonly #options: TaskOptions;
  readonly #listed = new Map<string, Set<string>>();
  #isLoading = false;

  constructor(options: TaskOptions) {
    this.#options = options;
  }

  /** Loads the listed schemas. Returns null if there are none. */
  load(signal: AbortSignal): Promise<void> | null {
    const { subtopology, registryAccess: access, stores } = this.#options;
    const { schemas } = subtopology;
    if (schemas === undefined || access === undefined) return null;
    for (const [name, store] of stores) {
      this.#listed.set(name, new Set(store.get(schemasKey)?.split(" ")));
    }
    const all = [...this.#listed.values()].flatMap((listed) => [...listed]);
    if (all.length === 0) return null;
    this.#isLoading = true;
    return access.retry(signal, async () => {
      await schemas.load(access.registry, all);
      this.#isLoading = false;
    });
  }

  /** Prepares the codecs for a run of the task. Returns false while schemas are being loaded. */
  select(): boolean {
    this.#options.subtopology.schemas?.select(this.#options.registryAccess?.registry);
    return !this.#isLoading;
  }

  /** Adds new schemas to the list of each changed store, so they commit with the values. */
  addTo(changes: Map<string, StoreChanges>): Map<string, StoreChanges> {
    const { subtopology, registryAccess: access } = this.#options;
    if (subtopology.schemas === undefined || access === undefined) return changes;
    for (const [name, own] of changes) {
      const listed = this.#listed.get(name) as Set<string>;
      const { size } = listed;
      for (const schema of subtopology.schemas.loadedIn(access.registry)) listed.add(schema);
      if (listed.size > size)
        changes.set(name, new Map(own).set(schemasKey, [...listed].join(" ")));
    }
    return changes;
  }
}
