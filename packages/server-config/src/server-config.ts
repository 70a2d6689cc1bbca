import type { AclSettings } from "@sordini/broker";
import type { Voter } from "@sordini/configs";
import type { RiskySettings } from "@sordini/model/health";
import type { NamedControllers } from "./controllers.ts";
import type { HttpConfig } from "./http.ts";
import type { Listeners } from "./listeners.ts";
import type { SecurityConfig } from "./security.ts";

/** The validated settings of one server process. */
export interface ServerConfig extends Listeners, NamedControllers {
  readonly isBroker: boolean;
  readonly isController: boolean;
  /** True for a controller that would start a new cluster by itself if its disk were empty. */
  readonly isStandalone: boolean;
  readonly nodeId: number;
  /** The configured cluster id. If null, the node uses the stored id or obtains a new one. */
  readonly clusterId: string | null;
  /** Where other nodes reach this controller; null on a node that is not a controller. */
  readonly ownController: Voter | null;
  readonly security: SecurityConfig;
  /** Null unless `sordini.http.listeners` is set. */
  readonly http: HttpConfig | null;
  readonly logDirectory: string;
  /** All entries of `log.dirs`. The server's other brokers may use the other ones. */
  readonly listedDirectories: readonly string[];
  /** Null unless `sordini.object.store.url` is set. */
  readonly objectStoreUrl: string | null;
  /** The metadata directory. If null, it is inside the log directory. */
  readonly metadataDirectory: string | null;
  readonly rack: string | null;
  /** `sordini.host.id`, or else the host name. */
  readonly hostId: string;
  /** For an additional broker, the node id of its server's first broker. */
  readonly serverId?: number;
  /** Undefined unless `authorizer.class.name` is set. */
  readonly acls: AclSettings | undefined;
  number(key: string): number;
  boolean(key: string): boolean;
  text(key: string): string;
  /** The canonical value of each key that was configured or whose default depends on other keys. */
  readonly settings: ReadonlyMap<string, string>;
}

/** Returns the settings that a node reports to health checks, in either role. */
export function riskySettingsOf(config: ServerConfig): RiskySettings {
  const allowsDowngrade = config.boolean("sordini.security.allow.downgrade");
  return { isStandalone: config.isStandalone, allowsDowngrade };
}
