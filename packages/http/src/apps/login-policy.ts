import { saslMechanisms, usesSasl } from "@sordini/model";
import { parseList } from "@sordini/configs";
import type { ServerConfig } from "@sordini/server-config";
import type { HttpAuthentication, HttpConfig } from "@sordini/server-config/http";
import { requiresAuthentication } from "@sordini/server-config/listener-security";
import { isLoopback } from "@sordini/server-config/machine";

/** Who may use the console, the schema registry and the metrics (docs/design/requests.md#http). */
export type LoginPolicy =
  /** Every request runs as `User:ANONYMOUS`, as on the client listeners. */
  | { readonly kind: "anonymous"; readonly isLoopbackOnly: boolean }
  /** `sordini.http.authentication` names the credentials. */
  | { readonly kind: "configured" }
  /** Users log in as they do on a client listener. */
  | {
      readonly kind: "inherited";
      readonly listener: string;
      readonly authentication: readonly HttpAuthentication[];
    }
  /** A login is required, but the settings do not say how to check one. */
  | { readonly kind: "closed"; readonly reason: string };

/** A login is required if any client listener requires one, or a controller-only node's does. */
export function loginPolicyOf(config: ServerConfig, http: HttpConfig): LoginPolicy {
  if (http.authentication.length > 0) return { kind: "configured" };
  const listeners = config.isBroker ? config.brokerListeners : config.controllerListeners;
  const secured = listeners.filter(({ name }) => requiresAuthentication(config, name));
  if (secured.length === 0) {
    const isLoopbackOnly = listeners.every(({ host }) => isLoopback(host));
    return { kind: "anonymous", isLoopbackOnly };
  }

  // The passwords of a listener on loopback or between brokers are often not meant for other users.
  const reachable = preferring(secured, ({ host }) => !isLoopback(host));
  const forClients = preferring(reachable, ({ name }) => name !== config.replicationListener);
  const candidates = forClients.map(({ name }) => name);
  const listener = candidates.find(
    (name) => requiresOnlySasl(config, name) && authenticationOf(config, name).length > 0,
  );
  if (listener !== undefined) {
    return { kind: "inherited", listener, authentication: authenticationOf(config, listener) };
  }
  const hasOnlySasl = requiresOnlySasl(config, candidates[0] as string);
  const required = hasOnlySasl ? "an unsupported SASL mechanism" : "a client certificate";
  const reason =
    `The listener ${candidates[0]} requires ${required}, so HTTP requires a login too. ` +
    "Set sordini.http.authentication to certificate, basic or bearer.";
  return { kind: "closed", reason };
}

/** Returns the items that match, or all items if none does. */
function preferring<T>(items: readonly T[], matches: (item: T) => boolean): readonly T[] {
  return items.some(matches) ? items.filter(matches) : items;
}

/** Certificates are never inherited, because HTTPS may have another trust store. */
function requiresOnlySasl({ security }: ServerConfig, listener: string): boolean {
  const protocol = security.protocolOf(listener);
  if (protocol !== "SASL_SSL") return usesSasl(protocol);
  // A SASL_SSL listener honours this setting only with its prefix (KIP-684).
  const settings = security.forListener(listener);
  const key = "ssl.client.auth";
  return !settings.isPrefixed(key) || settings.optional(key) !== "required";
}

function authenticationOf({ security }: ServerConfig, listener: string): HttpAuthentication[] {
  const enabled = security.forListener(listener).optional("sasl.enabled.mechanisms") ?? "";
  const offered = parseList(enabled.toUpperCase()).filter((name) =>
    saslMechanisms.some((each) => each === name),
  );
  const kinds = offered.map((mechanism) => (mechanism === "OAUTHBEARER" ? "bearer" : "basic"));
  return [...new Set<HttpAuthentication>(kinds)];
}
