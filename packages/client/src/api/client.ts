import { ClusterClient } from "./cluster-client.ts";
import { connectTimeoutMsDefault } from "../limits.ts";
import { checkClientOptions } from "../options/options.ts";
import { systemRuntime } from "../runtime/system-runtime.ts";
import { checkRegistryOptions, securityOf } from "../options/security-options.ts";
import type { ClientOptions } from "../types/client.ts";

/**
 * The entry point of the SDK. A client opens connections on first use. Its producers, consumers and
 * admins share those connections and the cluster metadata. See `ClientApi` for its methods.
 *
 * @example await using client = new Client({ bootstrap: "localhost:9092" });
 */
export class Client extends ClusterClient {
  /** Throws `INVALID_CONFIG` if an option is unknown or invalid. */
  constructor(options: ClientOptions) {
    checkClientOptions(options);
    const { connectTimeoutMs = connectTimeoutMsDefault } = options;
    if (options.schemaRegistry !== undefined) checkRegistryOptions(options.schemaRegistry);
    const security = securityOf(options);
    const runtime = systemRuntime({ connectTimeoutMs, tls: security.tls });
    super({ ...options, sasl: security.sasl }, runtime);
  }
}
