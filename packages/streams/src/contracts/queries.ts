import type { StateAccess } from "./store.ts";

/** Serves an instance's stores to the other instances, and reads theirs. */
export interface QueryService {
  /** The `host:port` that the instance commits as the metadata of its offsets. */
  readonly address: string;
  readonly access: StateAccess;
  /** Closes all connections. Pending and later queries reject with APP_CLOSED. */
  close(): Promise<void>;
}
