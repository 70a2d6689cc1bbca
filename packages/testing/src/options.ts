import type { ListenerProxy, ProxiedListener } from "./proxy.ts";
import type { SecureOptions } from "./security.ts";

/** Options for `startCluster`. */
export interface ClusterOptions {
  /** The number of nodes. Each node is both a broker and a controller. Default: 3. */
  readonly brokers?: number;
  /**
   * The directory for configuration, data and logs. It is kept when the cluster closes, and a later
   * cluster resumes from it. Default: a temporary directory.
   */
  readonly dataDirectory?: string;
  /**
   * The client port of node 1. The other nodes use the following ports. Default: free ports chosen
   * by the operating system.
   */
  readonly port?: number;
  /**
   * Enables TLS on every listener, mutual TLS between the nodes, and ACLs. The cluster gets its own
   * CA, and a super user whose settings are in `cluster.clientOptions`. Default: false.
   */
  readonly secure?: boolean | SecureOptions;
  /**
   * Serves the console, the schema registry's REST API, the probes and the metrics at each node's
   * `httpUrl`. With `{ port }`, node 1 uses that port and the other nodes the following ones. A
   * secure cluster uses HTTPS, and requires a login for all but the probes. Default: false.
   */
  readonly http?: boolean | { readonly port: number };
  /**
   * Enables `cluster.faults`. All traffic then passes through proxies in the current process, so
   * the cluster stalls while that process is blocked. Default: false.
   */
  readonly faults?: boolean;
  /**
   * Enables backups and tiered storage. `true` uses a directory within the cluster's own, and a
   * string is an `s3:` or `file:` URL. See `cluster.objectStoreUrl`. Default: false.
   */
  readonly objectStore?: boolean | string;
  /** Server settings (`server.properties` keys) for every node. They override the defaults. */
  readonly settings?: Readonly<Record<string, string>>;
  /** Returns settings for one node. They override `settings`. */
  readonly nodeSettings?: (nodeId: number) => Readonly<Record<string, string>>;
  /**
   * Called with each line that a node logs, which is JSON or plain text. If this option is not set,
   * an unknown setting is reported as a warning of the current process.
   */
  readonly onLogLine?: (nodeId: number, line: string) => void;
  /**
   * A command prefix for starting a node, such as `["nice"]`. The command must `exec` the node.
   * @internal
   */
  readonly launcher?: readonly string[];
  /** @internal Creates your own proxy in front of each listener, for faults that `faults` lacks. */
  readonly proxy?: (listener: ProxiedListener) => ListenerProxy;
}

/** Options for `cluster.addBroker`. */
export interface BrokerOptions {
  /** The broker's `broker.rack`. */
  readonly rack?: string;
  /** Server settings for this broker. They override the cluster's `settings` and `nodeSettings`. */
  readonly settings?: Readonly<Record<string, string>>;
}

const knownOptions: Readonly<Record<keyof ClusterOptions, true>> = {
  brokers: true,
  dataDirectory: true,
  port: true,
  secure: true,
  http: true,
  faults: true,
  objectStore: true,
  settings: true,
  nodeSettings: true,
  onLogLine: true,
  launcher: true,
  proxy: true,
};

/** Validates at run time, because in plain JavaScript `{ broker: 1 }` would start three nodes. */
export function validateOptions(options: ClusterOptions): void {
  const unknown = Object.keys(options).find((name) => !(name in knownOptions));
  if (unknown !== undefined) {
    const known = Object.keys(knownOptions).join(", ");
    throw new TypeError(`Unknown cluster option "${unknown}". Valid options: ${known}`);
  }
  const { brokers = 3 } = options;
  if (!Number.isSafeInteger(brokers) || brokers < 1) {
    throw new RangeError(`brokers must be an integer of at least 1, got ${String(brokers)}`);
  }
  const { secure = false } = options;
  if (typeof secure !== "boolean" && !isSecureOptions(secure)) {
    throw new TypeError('secure must be a boolean or { authentication: "sasl" | "mtls" }');
  }
  const { faults = false, proxy } = options;
  if (typeof faults !== "boolean") throw new TypeError("faults must be a boolean");
  if (faults && proxy !== undefined) {
    throw new TypeError("faults uses proxies of its own. Set either faults or proxy.");
  }
  const { objectStore = false } = options;
  if (typeof objectStore !== "boolean" && !/^(s3|file):/.test(objectStore)) {
    throw new TypeError("objectStore must be a boolean, or a URL that begins with s3: or file:");
  }
  const { http = false } = options;
  if (typeof http !== "boolean" && !Number.isSafeInteger(http?.port)) {
    throw new TypeError("http must be a boolean or { port: number }");
  }
}

/** Throws for a misspelled option, which would otherwise be ignored. */
export function validateBrokerOptions(options: BrokerOptions): void {
  const unknown = Object.keys(options).find((name) => name !== "rack" && name !== "settings");
  if (unknown === undefined) return;
  throw new TypeError(`Unknown broker option "${unknown}". Valid options: rack, settings`);
}

function isSecureOptions(value: unknown): boolean {
  if (typeof value !== "object" || value === null) return false;
  const { authentication = "sasl", ...unknown } = value as SecureOptions;
  return ["sasl", "mtls"].includes(authentication) && Object.keys(unknown).length === 0;
}
