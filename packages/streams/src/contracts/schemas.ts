import type { SchemaRegistry } from "@sordini/client";

/**
 * The registered schemas that stored values were written with, each named by its topic and its id.
 * Operators decode synchronously, so a schema must be loaded before they read such a value.
 */
export interface WriterSchemas {
  /** Makes the codecs use the schemas of this registry, until the caller's next `await`. */
  select(registry: SchemaRegistry | undefined): void;
  /** Returns the schema of the value in a table's entry or in a repartition record, or null. */
  schemaIn(entry: string): string | null;
  /** Returns the schemas that consumers or `load` have fetched from a registry. */
  loadedIn(registry: SchemaRegistry): Iterable<string>;
  /** Fetches the schemas that are not loaded yet. Rejects if the registry fails. */
  load(registry: SchemaRegistry, schemas: Iterable<string>): Promise<void>;
}

/** How a task reaches the schema registry. */
export interface RegistryAccess {
  readonly registry: SchemaRegistry;
  /** Repeats a step while the registry is unavailable, until the signal is aborted. */
  readonly retry: (signal: AbortSignal, step: () => Promise<void>) => Promise<void>;
}
