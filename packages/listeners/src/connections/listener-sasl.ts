import { randomBytes } from "node:crypto";
import { assert, type LogSink, RateLimitedLogger, type Uuid } from "@sordini/base";
import {
  type AuditEvent,
  type AuditSink,
  type ScramMechanism,
  scramMechanisms,
  type ScramUsers,
  usesSasl,
} from "@sordini/model";
import { type Listener, parseList } from "@sordini/configs";
import type {
  EnabledMechanisms,
  SaslListener,
  SaslListenerPorts,
  SaslSettings,
} from "@sordini/security/sasl";
import { systemClock, systemTimers } from "@sordini/platform/system";
import type { ServerConfig } from "@sordini/server-config";
import { parsePrincipals } from "@sordini/server-config/acl-settings";
import { httpListenerName } from "@sordini/server-config/http";
import { isMigratingToTls, isStrict, servesNodes } from "@sordini/server-config/listener-security";
import { isLoopback } from "@sordini/server-config/machine";
import { ServerError } from "@sordini/server-config/server-error";
import type { AcceptedConnection, Serve } from "./acceptor.ts";
import { limitLogIntervalMs } from "./limits.ts";

type UserPorts = Pick<SaslListenerPorts, "users" | "saltKey">;

/**
 * The mechanisms of a node's SASL_PLAINTEXT and SASL_SSL listeners. A listener is prepared before
 * it opens, so that an invalid setting stops the start. Without such listeners, nothing is loaded.
 */
export class ListenerSasl {
  readonly #config: ServerConfig;
  readonly #log: LogSink;
  readonly #audit: AuditSink;
  readonly #warnings: RateLimitedLogger;
  readonly #listeners = new Map<string, SaslListener>();
  /** The listeners on which clients can log in only as stored users. */
  readonly #needingUsers = new Set<string>();
  #users: ScramUsers | null = null;
  #controllerUsers: ScramUsers | null = null;

  constructor(config: ServerConfig, log: LogSink, audit: AuditSink) {
    this.#config = config;
    this.#log = log;
    this.#audit = audit;
    const now = (): number => systemClock.monotonicMs();
    this.#warnings = new RateLimitedLogger({ log, now, pauseMs: limitLogIntervalMs });
  }

  /**
   * As in Kafka, a controller listener has the stored users if the settings enable SCRAM on it.
   * Under the strict rules it has none. Throws ServerError.
   */
  async prepareControllerListeners(): Promise<void> {
    const key = "sasl.enabled.mechanisms";
    for (const listener of this.#config.controllerListeners) {
      const settings = this.#config.security.forListener(listener.name);
      const hasScram = settings.isGiven(key) && /SCRAM/i.test(settings.optional(key) ?? "");
      const hasUsers = hasScram && !isStrict(this.#config);
      const users = hasUsers ? deferredUsers(() => this.#controllerUsers) : null;
      await this.#prepare(listener, { users, saltKey: randomBytes(32) });
    }
  }

  /** Provides the users for the controller listeners, once the controller has been created. */
  setControllerUsers(users: ScramUsers): void {
    this.#controllerUsers = users;
  }

  /** Logins of stored users wait until `setUsers` has been called. Throws ServerError. */
  async prepareBrokerListeners(clusterId: Uuid): Promise<void> {
    const { brokerListeners, internalListener } = this.#config;
    const ports = { users: deferredUsers(() => this.#users), saltKey: Buffer.from(clusterId) };
    for (const listener of brokerListeners) await this.#prepare(listener, ports);
    if (internalListener !== null) await this.#prepare(internalListener, ports);
  }

  /**
   * Returns the mechanisms that check the credentials of HTTP requests. They never reveal a salt,
   * so its key need not survive a restart. Throws ServerError.
   */
  async prepareHttp(enabled: EnabledMechanisms, users: ScramUsers): Promise<SaslListener> {
    const ports = { users, saltKey: randomBytes(32) };
    const { mechanisms } = await this.#create(httpListenerName, ports, enabled);
    return mechanisms;
  }

  /** The broker is created after its listeners have opened, and then provides its users. */
  setUsers(users: ScramUsers): void {
    this.#users = users;
  }

  /** Warns about the client listeners that are unusable while the cluster has no stored user. */
  warnAboutMissingUsers(): void {
    const { brokerListeners, replicationListener } = this.#config;
    const listeners = brokerListeners
      .map(({ name }) => name)
      .filter((name) => name !== replicationListener || brokerListeners.length === 1)
      .filter((name) => this.#needingUsers.has(name));
    if (listeners.length === 0) return;
    this.#log.warn("No client can log in, because the cluster has no users", {
      listeners,
      advice:
        "Set sordini.initial.users.file on the controllers and restart them, " +
        "or run `sordini user set` on a listener without SASL",
    });
  }

  /** Returns a function that gives each connection a SASL session, if the listener uses SASL. */
  withSessions(listener: string, serve: Serve): Serve {
    if (!usesSasl(this.#config.security.protocolOf(listener))) return serve;
    const sasl = this.#listeners.get(listener);
    assert(sasl !== undefined, "a SASL listener must be prepared before it opens");
    // During a migration to TLS, the clients that still use plaintext have no credentials either.
    const exemptsPlaintext = isMigratingToTls(this.#config, listener);
    return (connection) => {
      if (exemptsPlaintext && !connection.identity.isEncrypted) serve(connection);
      else if (!connection.stream.destroyed) serve(this.#withSession(connection, listener, sasl));
    };
  }

  #withSession(
    connection: AcceptedConnection,
    listener: string,
    sasl: SaslListener,
  ): AcceptedConnection {
    // The closures do not capture `connection`, so that a replaced socket can be garbage collected.
    const { address, identity, admission, onIdle, onSocketReplaced } = connection;
    let { stream } = connection;
    const session = sasl.open({
      address,
      onLogin: () => void admission.complete(),
      close: (reason) => {
        stream.destroy();
        const logMessage = "Closed a connection that has no valid SASL login";
        this.#warnings.report(reason, { logMessage, fields: { listener, address, reason } });
      },
    });
    const onClose = (): void => session.closed();
    stream.once("close", onClose);
    return {
      ...connection,
      identity: { ...identity, sasl: session },
      onIdle: (isIdle) => {
        session.setIdle(isIdle);
        onIdle(isIdle);
      },
      onSocketReplaced: (replacement) => {
        stream.off("close", onClose);
        stream = replacement.once("close", onClose);
        onSocketReplaced(replacement);
      },
    };
  }

  async #prepare(listener: Listener, ports: UserPorts): Promise<void> {
    const { name } = listener;
    if (!usesSasl(this.#config.security.protocolOf(name))) return;
    const { settings, mechanisms } = await this.#create(name, ports);
    this.#warnAboutExposedSecrets(listener, settings);
    if (settings.mechanisms.every(needsStoredUsers)) this.#needingUsers.add(name);
    this.#listeners.set(name, mechanisms);
  }

  async #create(name: string, ports: UserPorts, enabled?: EnabledMechanisms) {
    const settingsListener = enabled?.inheritedFrom ?? name;
    const { security } = this.#config;
    const sasl = await import("@sordini/security/sasl");
    try {
      const settings = sasl.readSaslSettings(
        {
          listener: settingsListener,
          settingsOf: (mechanism) => security.forListener(settingsListener, mechanism),
        },
        { servesNodes: servesNodes(this.#config, name), enabled },
      );
      const audit = { record: (event: AuditEvent) => this.#record(event) };
      const shared = { audit, log: this.#log, clock: systemClock, timers: systemTimers };
      const mechanisms = await sasl.SaslListener.create(
        { ...settings, listener: name },
        {
          ...ports,
          ...shared,
          enabledScram: enabledScramOf(this.#config, settingsListener),
          nodePrincipals: listedNodePrincipals(this.#config, settingsListener),
        },
      );
      return { settings, mechanisms };
    } catch (error) {
      if (!(error instanceof sasl.SaslConfigError)) throw error;
      throw new ServerError(`Cannot set up SASL for the listener ${name}. ${error.message}`);
    }
  }

  #warnAboutExposedSecrets({ name, host }: Listener, settings: SaslSettings): void {
    if (this.#config.security.protocolOf(name) === "SASL_SSL" || isLoopback(host)) return;
    const mechanisms = settings.mechanisms
      .map(({ mechanism }) => mechanism)
      .filter((mechanism) => mechanism === "PLAIN" || mechanism === "OAUTHBEARER");
    if (mechanisms.length === 0) return;
    this.#log.warn("Passwords or tokens cross the network without encryption", {
      listener: name,
      mechanisms,
      advice: "Use SASL_SSL for this listener, or enable only SCRAM",
    });
  }

  /** A failure also goes to the server's log, because the audit log may be disabled. */
  #record(event: AuditEvent): void {
    this.#audit.record(event);
    if (event.result !== "failure") return;
    const { listener, address, principal, operation: mechanism, detail: reason } = event;
    const fields = { listener, address, principal, mechanism, reason };
    this.#warnings.report("failed", { logMessage: "A SASL login failed", fields });
  }
}

/** Returns a listener's SCRAM mechanisms, or those of the broker's listeners if it has none. */
function enabledScramOf(config: ServerConfig, listener: string): ScramMechanism[] {
  const { security, brokerListeners } = config;
  const enabledOn = (names: readonly string[]): ScramMechanism[] => {
    const enabled = names.flatMap((name) =>
      parseList(
        security.forListener(name).optional("sasl.enabled.mechanisms")?.toUpperCase() ?? "",
      ),
    );
    return scramMechanisms.filter((mechanism) => enabled.includes(mechanism));
  };
  const withSasl = brokerListeners
    .map(({ name }) => name)
    .filter((name) => usesSasl(security.protocolOf(name)));
  // HTTP has no SCRAM of its own. Without SASL listeners, it follows the general setting.
  const own = listener === httpListenerName && withSasl.length > 0 ? [] : enabledOn([listener]);
  return own.length > 0 ? own : enabledOn(withSasl);
}

/** Returns the principals that the settings list as nodes. */
function listedNodePrincipals({ security }: ServerConfig, listener: string): ReadonlySet<string> {
  const settings = security.forListener(listener);
  const listed = settings.optional("sordini.node.principals") ?? settings.optional("super.users");
  return new Set(parsePrincipals(listed ?? ""));
}

function needsStoredUsers(settings: SaslSettings["mechanisms"][number]): boolean {
  if (settings.mechanism === "PLAIN") return settings.passwords.size === 0;
  return settings.mechanism !== "OAUTHBEARER";
}

/** Returns users that count as not loaded while `current` returns null. */
function deferredUsers(current: () => ScramUsers | null): ScramUsers {
  return {
    get isLoaded() {
      return current()?.isLoaded ?? false;
    },
    credentialOf: (user, mechanism) => current()?.credentialOf(user, mechanism),
    onChanged(listener) {
      const users = current();
      assert(users !== null, "only a stored user that has logged in is watched");
      return users.onChanged(listener);
    },
  };
}
