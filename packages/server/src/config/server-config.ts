import type { Voter } from "@sordini/configs";
import type { NamedControllers } from "./controllers.ts";
import type { Listeners } from "./listeners.ts";

/** The settings of one process, checked one by one and together. */
export interface ServerConfig extends Listeners, NamedControllers {
  readonly isBroker: boolean;
  readonly isController: boolean;
  readonly nodeId: number;
  /** Null: take the folder's own. */
  readonly clusterId: string | null;
  /** Where other nodes reach this controller; null on a node that is not a controller. */
  readonly ownController: Voter | null;
  readonly logDirectory: string;
  /** Null: inside the log directory. */
  readonly metadataDirectory: string | null;
  readonly rack: string | null;
  number(key: string): number;
  boolean(key: string): boolean;
  text(key: string): string;
  /** The canonical value of each key that was given, or whose default depends on other keys. */
  readonly settings: ReadonlyMap<string, string>;
}
