import type { Uuid } from "@sordini/base";
import type { Listener } from "@sordini/configs";
import { localSecurityOf } from "@sordini/listeners/local-security";
import { checkHealth, type NodeRole } from "@sordini/peers/health-check";
import type { ServerConfig } from "@sordini/server-config";
import { processConfigsOf } from "@sordini/server-config/additional-brokers";
import { ConfigError } from "@sordini/server-config/load";
import { isOperatorError } from "@sordini/server-config/operator-error";
import { type ConfigSources, readConfig } from "@sordini/server-config/read";
import { ServerError } from "@sordini/server-config/server-error";
import { FileError } from "@sordini/storage";
import { brokerOverridesOf, findServerProcess } from "./server-process.ts";
import { storedCluster } from "./stored-cluster.ts";

/**
 * Checks the health of the local server that uses these settings, so that a health check need not
 * repeat its ports. The server must have the configured identity. Each of its brokers must be
 * unfenced and able to write to its disks, and a controller must be listening. Resolves to null if
 * the server is healthy, and otherwise to a description of the problem, including configuration
 * errors.
 */
export async function checkServerHealth(
  sources: ConfigSources,
  timeoutMs: number,
): Promise<string | null> {
  try {
    const overrides = [...brokerOverridesOf(sources.configFile), ...sources.overrides];
    const { config } = readConfig({ ...sources, overrides });
    const problems = await Promise.all(
      processConfigsOf(config).map((node) => checkNodeHealth(node, timeoutMs)),
    );
    return problems.find((problem) => problem !== null) ?? null;
  } catch (error) {
    if (!isOperatorError(error)) throw error;
    return error.message;
  }
}

/**
 * Like `checkServerHealth`, but takes the settings from the server that is running in this
 * container, however it was started. It changes to that server's working directory.
 */
export async function checkRunningServerHealth(timeoutMs: number): Promise<string | null> {
  try {
    const { sources, workingDirectory } = findServerProcess();
    process.chdir(workingDirectory);
    return await checkServerHealth(sources, timeoutMs);
  } catch (error) {
    if (!isOperatorError(error)) throw error;
    return error.message;
  }
}

async function checkNodeHealth(config: ServerConfig, timeoutMs: number): Promise<string | null> {
  const clusterId = await clusterIdOf(config);
  const problems = await Promise.all(
    listenersOfRoles(config).map(async ([role, listener]) => {
      const address = localAddressOf(listener);
      const security = await localSecurityOf(config, { listener: listener.name, role });
      const expected = { nodeId: config.nodeId, clusterId, role };
      return checkHealth(address, expected, { timeoutMs, security });
    }),
  );
  return problems.find((problem) => problem !== null) ?? null;
}

/** Returns the configured or stored cluster id, or null if there is none or it is unreadable. */
async function clusterIdOf(config: ServerConfig): Promise<Uuid | null> {
  if (config.clusterId !== null) return config.clusterId;
  try {
    return await storedCluster(config);
  } catch (error) {
    if (!(error instanceof FileError) && !(error instanceof ServerError)) throw error;
    return null;
  }
}

/** Returns one listener for each role, since all listeners of a role report the same health. */
function listenersOfRoles(config: ServerConfig): (readonly [NodeRole, Listener])[] {
  const { brokerListeners, replicationListener, security } = config;
  // The node's own credentials are certain to work only on these listeners.
  const accessible = brokerListeners.filter(
    ({ name }) => security.protocolOf(name) === "PLAINTEXT" || name === replicationListener,
  );
  const brokerListener = accessible[0] ?? brokerListeners[0];
  const [controllerListener] = config.controllerListeners;
  const listeners: [NodeRole, Listener][] = [];
  if (brokerListener !== undefined) listeners.push(["broker", brokerListener]);
  if (controllerListener !== undefined) listeners.push(["controller", controllerListener]);
  return listeners;
}

function localAddressOf({ name, host, port }: Listener): { host: string; port: number } {
  if (port === 0) throw new ConfigError(`Cannot check listener ${name} because it uses port 0`);
  if (host === "0.0.0.0") return { host: "127.0.0.1", port };
  return { host: host === "::" ? "::1" : host, port };
}
