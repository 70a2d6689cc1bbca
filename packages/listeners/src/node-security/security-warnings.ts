import { anonymousPrincipal, type LogSink } from "@sordini/base";
import type { Listener } from "@sordini/configs";
import type { ServerConfig } from "@sordini/server-config";
import { isLoopback } from "@sordini/server-config/machine";

/** Warns about settings that let anyone act as a node of a cluster that is meant to be secure. */
export function warnAboutOpenPeers(config: ServerConfig, log: Pick<LogSink, "warn">): void {
  for (const listener of exposedPeerListenersOf(config)) {
    const advice = config.brokerListeners.includes(listener)
      ? "Its clients can pose as nodes too. Secure it, or use another inter.broker.listener.name"
      : "Secure it with SSL or SASL, or allow only the nodes to reach it";
    log.warn("A PLAINTEXT listener lets anyone act as a node, and so bypass logins and ACLs", {
      listener: listener.name,
      advice,
    });
  }
  const step = config.text("sordini.tls.migration");
  if (step === "none") return;
  const next = step === "accept-both" ? "dial-tls" : "none";
  log.warn("TLS listeners also accept plaintext, without authentication", {
    step,
    advice: `When all nodes run this step, set sordini.tls.migration=${next}`,
  });
}

/** Kafka allows these listeners too, so they do not stop the start. */
function exposedPeerListenersOf(config: ServerConfig): Listener[] {
  const { brokerListeners, controllerListeners, internalListener, replicationListener } = config;
  const isPlaintext = ({ name }: Listener): boolean =>
    config.security.protocolOf(name) === "PLAINTEXT";
  const { acls } = config;
  if (acls === undefined && brokerListeners.every(isPlaintext)) return [];
  const needsAcl = acls !== undefined && !acls.isAuditOnly && !acls.allowsEveryoneIfNoAclFound;
  if (needsAcl && !acls.superUsers.has(anonymousPrincipal)) return [];
  const peerListeners = [
    ...controllerListeners,
    ...brokerListeners.filter(({ name }) => name === replicationListener),
    ...(internalListener === null ? [] : [internalListener]),
  ];
  return peerListeners.filter((listener) => isPlaintext(listener) && !isLoopback(listener.host));
}
