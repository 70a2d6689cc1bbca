import type { LogSink } from "@sordini/base";
import { usesSasl } from "@sordini/model";
import type { NodeRole } from "@sordini/peers";
import type { SaslOptions } from "@sordini/security";
import type { ServerConfig } from "@sordini/server-config";
import { isStrict } from "@sordini/server-config/listener-security";
import { ServerError } from "@sordini/server-config/server-error";

/**
 * Returns the credentials with which this node logs in to a listener of the given role, or
 * undefined if that listener does not use SASL. As in Kafka, a node that may never have to log in
 * can start without them. Otherwise this throws ServerError if there are none.
 */
export async function nodeLoginOf(
  config: ServerConfig,
  { listener, role }: { readonly listener: string; readonly role: NodeRole },
  warnings?: Pick<LogSink, "warn">,
): Promise<SaslOptions | undefined> {
  const { security } = config;
  if (!usesSasl(security.protocolOf(listener))) return undefined;
  const { nodeSaslOptions, SaslConfigError } = await import("@sordini/security/sasl");
  const settingsOf = (mechanism?: string) => security.forListener(listener, mechanism);
  try {
    return nodeSaslOptions({ listener, settingsOf }, role);
  } catch (error) {
    if (!(error instanceof SaslConfigError)) throw error;
    const mustRegister = role === "controller" && config.isBroker;
    if (mustRegister || isStrict(config)) throw new ServerError(error.message);
    warnings?.warn("This node cannot log in to other nodes", { listener, reason: error.message });
    return undefined;
  }
}
