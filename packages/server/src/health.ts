import type { Uuid } from "@sordini/base";
import type { Listener } from "@sordini/configs";
import { checkHealth, type NodeRole } from "@sordini/grpc-listener/health-check";
import { FileError } from "@sordini/storage";
import { ConfigError } from "./config/load.ts";
import { PropertiesError } from "./config/properties.ts";
import { type ConfigSources, readConfig } from "./config/read.ts";
import type { ServerConfig } from "./config/server-config.ts";
import { ServerError } from "./server-error.ts";
import { storedCluster } from "./stored-cluster.ts";

/**
 * Asks the server that runs with these settings on this machine whether it is the node that they
 * name, and does its work: a broker that is unfenced and can write to its disks, a controller that
 * listens. Nobody has to repeat the ports of the settings in a health check. Resolves to null, or
 * to a sentence that says what is wrong; never rejects for what a user can mend.
 */
export async function askHealth(sources: ConfigSources, timeoutMs: number): Promise<string | null> {
  try {
    const { config } = readConfig(sources);
    const clusterId = await clusterIdOf(config);
    const answers = await Promise.all(
      listenersOfRoles(config).map(([role, listener]) =>
        checkHealth(placeHere(listener), { nodeId: config.nodeId, clusterId, role }, timeoutMs),
      ),
    );
    return answers.find((answer) => answer !== null) ?? null;
  } catch (error) {
    if (!(error instanceof ConfigError) && !(error instanceof PropertiesError)) throw error;
    return error.message;
  }
}

/** As the settings or the folder say; null when neither does, or the folder is not ours to read. */
async function clusterIdOf(config: ServerConfig): Promise<Uuid | null> {
  if (config.clusterId !== null) return config.clusterId;
  try {
    return await storedCluster(config);
  } catch (error) {
    if (!(error instanceof FileError) && !(error instanceof ServerError)) throw error;
    return null;
  }
}

/** One listener for each role: any of a role's listeners knows. */
function listenersOfRoles(config: ServerConfig): (readonly [NodeRole, Listener])[] {
  return [
    ...config.brokerListeners.slice(0, 1).map((listener) => ["broker", listener] as const),
    ...config.controllerListeners.slice(0, 1).map((listener) => ["controller", listener] as const),
  ];
}

function placeHere({ name, host, port }: Listener): { host: string; port: number } {
  if (port === 0) throw new ConfigError(`listeners: the port of ${name} is known to nobody`);
  if (host === "0.0.0.0") return { host: "127.0.0.1", port };
  return { host: host === "::" ? "::1" : host, port };
}
