import { internalListenerName, quoted } from "@sordini/base";
import { usesSasl, usesTls } from "@sordini/model";
import type { SaslOptions } from "@sordini/security";
import type { ServerConfig } from "@sordini/server-config";
import { isStrict } from "@sordini/server-config/listener-security";
import type { ListenerTls } from "../connections/listener-tls.ts";
import { dialingSettingsOf, withJavaTrustStore } from "./dialing-settings.ts";
import type { DialingCertificates } from "./node-certificates.ts";

// While replication moves to another listener, a broker connects to listeners on which it does not
// serve brokers itself. Most of them will only ever serve clients, so missing credentials neither
// stop the start nor cause a warning. They fail the connections that need them.

/** How this node connects to one listener of other nodes. Without any field, it uses plaintext. */
export interface DialingCredentials {
  readonly certificates?: DialingCertificates | undefined;
  readonly login?: SaslOptions | undefined;
  /** Why this node cannot connect. */
  readonly refusal?: string;
}

/**
 * Loads a broker's credentials for each listener other than its inter-broker listener.
 *
 * @returns A lookup by the listener's name. It refuses a name that this broker does not have, so
 *   that another broker cannot obtain a plaintext connection by registering `PLAINTEXT`.
 */
export async function loadOtherListeners(
  config: ServerConfig,
  tls: ListenerTls,
): Promise<(listener: string) => DialingCredentials> {
  const names = config.brokerListeners.map(({ name }) => name);
  if (config.isBroker) names.push(internalListenerName);
  const loaded = new Map<string, DialingCredentials>();
  for (const name of names) {
    if (name !== config.replicationListener) loaded.set(name, await load(config, name, tls));
  }
  return (listener) =>
    loaded.get(listener) ?? {
      refusal:
        `The broker replicates on the listener ${quoted(listener)}, which this broker lacks. ` +
        "Add it to the listeners of all brokers before you change inter.broker.listener.name.",
    };
}

async function load(
  config: ServerConfig,
  listener: string,
  tls: ListenerTls,
): Promise<DialingCredentials> {
  const protocol = config.security.protocolOf(listener);
  // Until every node accepts TLS, no node may use it.
  if (usesTls(protocol) && config.text("sordini.tls.migration") === "accept-both") return {};
  const sasl = usesSasl(protocol) ? await loadLogin(config, listener) : {};
  if (usesTls(protocol)) return { ...(await loadCertificates(config, listener, tls)), ...sasl };
  if (mayConnectWithoutTls(config, sasl.login)) return sasl;
  return {
    refusal:
      `The broker replicates on the listener ${quoted(listener)}, whose protocol ${protocol} ` +
      "lacks TLS. While you move replication, set sordini.security.allow.downgrade=true.",
  };
}

/**
 * Decides whether another broker's registration can lead to a connection without TLS. A broker that
 * replicates with TLS would otherwise send its login and its records to any address that is
 * registered for a listener of the clients. So a move from PLAINTEXT to SSL needs the setting.
 */
function mayConnectWithoutTls(config: ServerConfig, login: SaslOptions | undefined): boolean {
  if (config.boolean("sordini.security.allow.downgrade")) return true;
  const own = config.security.protocolOf(config.replicationListener ?? internalListenerName);
  if (isStrict(config)) return own === "PLAINTEXT" && login === undefined;
  return !usesTls(own);
}

async function loadCertificates(
  { security }: ServerConfig,
  listener: string,
  tls: ListenerTls,
): Promise<DialingCredentials> {
  const { dialingCertificatesOf, TlsConfigError } = await import("./node-certificates.ts");
  const settings = security.forListener(listener);
  const dialingSettings = dialingSettingsOf(withJavaTrustStore(settings, process.env));
  try {
    const accepting = await tls.sharedKeyStore(settings);
    const dialing = await tls.sharedKeyStore(dialingSettings);
    return { certificates: dialingCertificatesOf(settings, { accepting, dialing }) };
  } catch (error) {
    if (!(error instanceof TlsConfigError)) throw error;
    return { refusal: `Cannot set up TLS between nodes on ${listener}. ${error.message}` };
  }
}

async function loadLogin(
  { security }: ServerConfig,
  listener: string,
): Promise<DialingCredentials> {
  const { nodeSaslOptions, SaslConfigError } = await import("@sordini/security/sasl");
  const settingsOf = (mechanism?: string) => security.forListener(listener, mechanism);
  try {
    // The mechanism may change together with the listener, for example from PLAIN to SCRAM.
    return { login: nodeSaslOptions({ listener, settingsOf }, "broker", { onlyIfEnabled: true }) };
  } catch (error) {
    if (!(error instanceof SaslConfigError)) throw error;
    return { refusal: error.message };
  }
}
