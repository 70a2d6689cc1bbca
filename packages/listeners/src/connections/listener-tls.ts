import type { LogSink, Millis } from "@sordini/base";
import { usesTls } from "@sordini/model";
import type { ExpiringCertificate } from "@sordini/model/health";
import type { ScopedSettings } from "@sordini/configs";
import type * as Tls from "@sordini/security/tls";
import { systemClock, systemTimers } from "@sordini/platform/system";
import type { ServerConfig } from "@sordini/server-config";
import { ConfigWarnings } from "@sordini/server-config/config-warnings";
import { javaSystemProperty } from "@sordini/server-config/environment";
import { httpListenerName } from "@sordini/server-config/http";
import {
  clientAuthOf,
  isMigratingToTls,
  isStrict,
  servesNodes,
} from "@sordini/server-config/listener-security";
import { ServerError } from "@sordini/server-config/server-error";

interface AdvertisedHost {
  readonly listener: string;
  readonly host: string;
  readonly keyStore: Tls.KeyStore;
}

/** The key stores and TLS servers of a node's SSL and SASL_SSL listeners. */
export class ListenerTls {
  readonly #config: ServerConfig;
  readonly #log: LogSink;
  readonly #keyStores = new Map<string, Tls.KeyStore>();
  /** Listeners with the same settings share a store, so that it is parsed and logged only once. */
  readonly #keyStoresBySettings = new Map<string, Tls.KeyStore>();
  /** Every use of a store, including that for connecting to a listener of other nodes. */
  readonly #uses: { readonly listener: string; readonly keyStore: Tls.KeyStore }[] = [];
  readonly #servers = new Map<string, Tls.TlsServer>();
  readonly #warnings: ConfigWarnings;

  constructor(config: ServerConfig, log: LogSink) {
    this.#config = config;
    this.#log = log;
    this.#warnings = new ConfigWarnings(log);
  }

  /** Reads and validates all stores. A node without TLS loads nothing. Throws ServerError. */
  static async open(config: ServerConfig, log: LogSink): Promise<ListenerTls> {
    const { protocolOf, controllerListenerName } = config.security;
    const opened = new ListenerTls(config, log);
    const names = new Set([...advertisedHostsOf(config).keys(), controllerListenerName]);
    for (const name of names) {
      if (!usesTls(protocolOf(name))) continue;
      const tls = await import("@sordini/security/tls");
      await opened.#add(name, tls).catch((error: unknown) => {
        opened.close();
        if (!(error instanceof tls.TlsConfigError)) throw error;
        throw new ServerError(`Cannot set up TLS for the listener ${name}. ${error.message}`);
      });
    }
    return opened;
  }

  /**
   * Returns the stores of a listener, or null if it does not use TLS. That includes the
   * controllers' listener on a broker that only connects to it.
   */
  keyStoreOf(listener: string): Tls.KeyStore | null {
    return this.#keyStores.get(listener) ?? null;
  }

  /** Returns the TLS server of one of this node's listeners, or null if it does not use TLS. */
  serverOf(listener: string): Tls.TlsServer | null {
    return this.#servers.get(listener) ?? null;
  }

  /** Returns whether a TLS listener also accepts plaintext, because of a migration to TLS. */
  acceptsPlaintext(listener: string): boolean {
    return isMigratingToTls(this.#config, listener);
  }

  /** Returns the stores with these settings, which reload until `close`. Throws TlsConfigError. */
  async sharedKeyStore(settings: ScopedSettings): Promise<Tls.KeyStore> {
    const tls = await import("@sordini/security/tls");
    const keys = [...tls.storeSettingKeys, ...tls.protocolSettingKeys];
    const values = JSON.stringify(keys.map((key) => settings.optional(key)));
    const keyStore =
      this.#keyStoresBySettings.get(values) ??
      (await tls.KeyStore.open({
        settings,
        reloadIntervalMs: this.#config.number("sordini.tls.reload.interval.ms"),
        clock: systemClock,
        timers: systemTimers,
        log: this.#log,
      }));
    this.#keyStoresBySettings.set(values, keyStore);
    return keyStore;
  }

  /** Like `sharedKeyStore`, but also checks and reports the expiry under the listener's name. */
  async openKeyStore(listener: string, settings: ScopedSettings): Promise<Tls.KeyStore> {
    const tls = await import("@sordini/security/tls");
    const keyStore = await this.sharedKeyStore(settings);
    this.#uses.push({ listener, keyStore });
    const reason = keyStore.checkDates();
    if (reason !== null) {
      if (isStrict(this.#config)) throw new tls.TlsConfigError(reason);
      this.#log.warn("Clients will refuse the certificate of a listener", { listener, reason });
    }
    return keyStore;
  }

  /** Returns the host at which others reach one of this node's listeners, or null. */
  advertisedHostOf(listener: string): string | null {
    return advertisedHostsOf(this.#config).get(listener) ?? null;
  }

  /** Returns what is wrong with the stores now, for the health report. */
  warnings(): string[] {
    const changing = [...this.#keyStoresBySettings.values()].flatMap((keyStore) => [
      keyStore.checkDates(),
      keyStore.reloadProblem && `New TLS files were refused. ${keyStore.reloadProblem}`,
    ]);
    return [...changing.filter((each) => each !== null), ...this.#warnings.current()];
  }

  /** Returns the certificates of all stores that are overdue for renewal. */
  expiring(): ExpiringCertificate[] {
    return [...this.#keyStoresBySettings.values()].flatMap((keyStore) => keyStore.expiring());
  }

  /** Returns when the first of this node's certificates expires, for each listener that has one. */
  certificateExpiries(): ReadonlyMap<string, Millis> {
    const expiries = new Map<string, Millis>();
    for (const { listener, keyStore } of this.#uses) {
      const { expiresAtMs } = keyStore;
      if (expiresAtMs === null) continue;
      expiries.set(listener, Math.min(expiresAtMs, expiries.get(listener) ?? expiresAtMs));
    }
    return expiries;
  }

  /** Creates the TLS server of the https listeners. Throws ServerError. */
  async createHttpsServer(clientAuth: Tls.ClientAuth): Promise<Tls.TlsServer> {
    const tls = await import("@sordini/security/tls");
    const settings = this.#config.security.forListener(httpListenerName);
    try {
      const keyStore = await this.openKeyStore(httpListenerName, settings);
      const problem = checkStores(keyStore, { settings, clientAuth });
      if (problem !== null) throw new tls.TlsConfigError(problem);
      return await tls.TlsServer.create({
        keyStore,
        settings,
        clientAuth,
        servesPeers: false,
        usesSasl: false,
        alpnProtocol: "http/1.1",
        clock: systemClock,
        timers: systemTimers,
      });
    } catch (error) {
      if (!(error instanceof tls.TlsConfigError)) throw error;
      throw new ServerError(`Cannot set up TLS for the https listener. ${error.message}`);
    }
  }

  /** Stops watching the files. */
  close(): void {
    for (const keyStore of this.#keyStoresBySettings.values()) keyStore.close();
  }

  async #add(name: string, tls: typeof Tls): Promise<void> {
    const { security } = this.#config;
    const settings = security.forListener(name);
    const keyStore = await this.openKeyStore(name, settings);
    this.#keyStores.set(name, keyStore);
    const suites = tls.unsupportedSuitesOf(settings);
    if (suites.length > 0) {
      this.#warnings.warn("Ignoring unsupported entries of ssl.cipher.suites", {
        listener: name,
        suites,
      });
    }
    const host = advertisedHostsOf(this.#config).get(name);
    if (host === undefined) return; // This node only connects to the listener.

    const usesSasl = security.protocolOf(name) === "SASL_SSL";
    const clientAuth = clientAuthOf(this.#config, name);
    if (usesSasl && clientAuth !== settings.optional("ssl.client.auth")) {
      this.#warnings.warn("Ignoring ssl.client.auth on a SASL_SSL listener, as Kafka does", {
        listener: name,
        advice: "To request certificates there, set listener.name.NAME.ssl.client.auth",
      });
    }
    const reason = checkStores(keyStore, { settings, clientAuth });
    if (reason !== null) {
      // With this property, Kafka would trust only that store, and not the public CAs.
      const javaStore = javaSystemProperty(process.env, "javax.net.ssl.trustStore");
      const trustsMore = javaStore !== undefined && keyStore.current().key !== undefined;
      if (isStrict(this.#config) || trustsMore) throw new tls.TlsConfigError(reason);
      this.#warnings.warn("The TLS settings of a listener are incomplete", {
        listener: name,
        reason,
      });
    }
    const server = await tls.TlsServer.create({
      keyStore,
      settings,
      clientAuth,
      servesPeers: servesNodes(this.#config, name),
      usesSasl,
      clock: systemClock,
      timers: systemTimers,
    });
    this.#servers.set(name, server);
    if (host !== null) this.#watchHost({ listener: name, host, keyStore }, tls);
  }

  /** Warns, now and after each reload, if the certificate does not contain the host. */
  #watchHost({ listener, host, keyStore }: AdvertisedHost, tls: typeof Tls): void {
    const check = (): void => {
      const [certificate] = tls.certificatesOf(keyStore.current().cert);
      if (certificate === undefined || tls.certifiesHost(certificate, host)) return;
      this.#log.warn("The TLS certificate does not contain the advertised host", {
        listener,
        host,
        names: certificate.subjectAltName ?? tls.subjectOf(certificate),
        advice: "Add the host to the certificate, or advertise a host that it contains",
      });
    };
    check();
    keyStore.onChanged(check);
  }
}

/** Returns the overdue certificates of a node, whose https listeners have stores of their own. */
export function expiringIn(all: readonly (ListenerTls | null)[]): ExpiringCertificate[] {
  return all.flatMap((each) => each?.expiring() ?? []);
}

/** Kafka starts in each of these cases, although the listener is useless or trusts too much. */
function checkStores(
  keyStore: Tls.KeyStore,
  { settings, clientAuth }: Pick<Tls.TlsServerOptions, "settings" | "clientAuth">,
): string | null {
  const { key, ca } = keyStore.current();
  if (key === undefined) {
    return "It has no key store. Set ssl.keystore.location; `sordini certs` can create it.";
  }
  if (ca !== undefined || clientAuth === "none") return null;
  return (
    `${settings.describe("ssl.client.auth")} needs a trust store, or any public CA could ` +
    "vouch for a client. Set ssl.truststore.location."
  );
}

/** Maps each listener that the node opens to its advertised host, or to null if it has none. */
function advertisedHostsOf(config: ServerConfig): Map<string, string | null> {
  const { brokerListeners, controllerListeners, internalListener, ownController } = config;
  const listeners = [...brokerListeners, ...controllerListeners];
  if (internalListener !== null) listeners.push(internalListener);
  const hosts = new Map(listeners.map(({ name, advertised }) => [name, advertised?.host ?? null]));
  if (ownController !== null) hosts.set(config.security.controllerListenerName, ownController.host);
  return hosts;
}
