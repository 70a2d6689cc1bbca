import { usesSasl, usesTls } from "@sordini/model";
import type { ClientAuth } from "@sordini/security/tls";
import type { ServerConfig } from "./server-config.ts";

// These functions derive what a listener accepts from the settings. The listeners, the warnings and
// the protection against downgrades all use them, so they cannot disagree.

/** Returns whether other nodes connect to one of this node's listeners. */
export function servesNodes(config: ServerConfig, listener: string): boolean {
  const { replicationListener, controllerListeners } = config;
  if (listener === replicationListener) return true;
  return controllerListeners.some(({ name }) => name === listener);
}

/**
 * Returns whether a TLS listener also accepts anonymous connections in plaintext, because the
 * cluster is migrating to TLS. Returns false for a listener without TLS.
 */
export function isMigratingToTls(config: ServerConfig, listener: string): boolean {
  const protocol = config.security.protocolOf(listener);
  return usesTls(protocol) && config.text("sordini.tls.migration") !== "none";
}

/** Returns whether a listener refuses connections that are not encrypted. */
export function requiresTls(config: ServerConfig, listener: string): boolean {
  return usesTls(config.security.protocolOf(listener)) && !isMigratingToTls(config, listener);
}

/** Returns whether every caller on a listener must present a certificate or log in. */
export function requiresAuthentication(config: ServerConfig, listener: string): boolean {
  const { security, brokerListeners } = config;
  const protocol = security.protocolOf(listener);
  if (protocol === "PLAINTEXT" || isMigratingToTls(config, listener)) return false;
  if (usesSasl(protocol)) return true;
  // Under the strict rules, nodes need a certificate whatever `ssl.client.auth` says.
  const servesClients = brokerListeners.some(({ name }) => name === listener);
  if (!servesClients && identifiesNodes(config)) return true;
  return clientAuthOf(config, listener) === "required";
}

/** Returns `ssl.client.auth`. A SASL_SSL listener honours it only with its prefix (KIP-684). */
export function clientAuthOf({ security }: ServerConfig, listener: string): ClientAuth {
  const settings = security.forListener(listener);
  const key = "ssl.client.auth";
  if (security.protocolOf(listener) === "SASL_SSL" && !settings.isPrefixed(key)) return "none";
  const value = settings.optional(key);
  return value === "required" || value === "requested" ? value : "none";
}

/** Returns whether credentials that are missing or have expired stop the start. */
export function isStrict(config: ServerConfig): boolean {
  return config.text("sordini.node.authentication") === "strict";
}

/** Returns whether the settings require nodes to prove their identity. Kafka never does. */
export function identifiesNodes(config: ServerConfig): boolean {
  return isStrict(config) || config.settings.has("sordini.node.principals");
}
