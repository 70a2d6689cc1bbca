import { usesSasl, usesTls } from "@sordini/base";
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
 * cluster is migrating to TLS (docs/adr/0045). Returns false for a listener without TLS.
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
  // Calls between nodes need a certificate whatever `ssl.client.auth` says.
  const servesClients = brokerListeners.some(({ name }) => name === listener);
  if (!servesClients) return true;
  return security.forListener(listener).optional("ssl.client.auth") === "required";
}
