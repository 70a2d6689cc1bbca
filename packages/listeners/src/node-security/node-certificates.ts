import { anonymousPrincipal, type LogSink } from "@sordini/base";
import type { ScopedSettings } from "@sordini/configs";
import type { NodeRole } from "@sordini/peers";
import type { OpenChannelOptions } from "@sordini/peers/rpc";
import {
  checkCalledNode,
  checkCertifiedNode,
  type DeclaredNode,
  emptyNameAdvice,
  isEmptyName,
  type OwnIdentity,
  type TlsOptions,
} from "@sordini/security";
import {
  allowsUsage,
  certifiedNodeOf,
  type KeyMaterial,
  type KeyStore,
  principalMapperOf,
  subjectOf,
  TlsConfigError,
} from "@sordini/security/tls";
import type { ServerConfig } from "@sordini/server-config";
import { parsePrincipals } from "@sordini/server-config/acl-settings";
import { clientAuthOf, identifiesNodes } from "@sordini/server-config/listener-security";
import {
  checkHost,
  checkReload,
  findFaults,
  leafOf,
  type NodeStores,
  type PeerDemands,
  presentable,
} from "./store-faults.ts";

export { TlsConfigError };

export interface NodeCertificatesOptions {
  readonly config: ServerConfig;
  readonly listener: string;
  /** The roles in which this node connects to the listener. */
  readonly dialingRoles: readonly NodeRole[];
  /** The role in which this node serves the listener, or null if it only connects to it. */
  readonly acceptingRole: NodeRole | null;
  /** The host at which other nodes reach this listener of this node, or null. */
  readonly host: string | null;
  /** The listener's own stores. */
  readonly accepting: KeyStore;
  /** The stores for connecting, which `sordini.node.keystore.*` or Java's options may name. */
  readonly dialing: KeyStore;
  readonly warnings: Pick<LogSink, "warn">;
}

/** How this node connects with TLS to one listener of other nodes. */
export interface DialingCertificates {
  /** Returns the options for a new connection, from the current contents of the stores. */
  readonly tlsOptions: () => TlsOptions;
  /** Returns the check for the certificate of a node that this one connects to. */
  readonly checkFor: (expected: DeclaredNode) => OpenChannelOptions["checkCertificate"];
}

/** How this node uses TLS with other nodes on one listener. */
export interface NodeCertificates extends DialingCertificates {
  /** Returns how another node with the same settings sees this node's current certificate. */
  readonly ownIdentity: () => OwnIdentity;
  /** Calls `listener` after each reload of that certificate. */
  readonly onChanged: (listener: () => void) => void;
  /** Returns why a node that connects to this one is certain to refuse its certificate, or null. */
  readonly checkOwn: () => string | null;
}

/**
 * Validates the stores, and makes them refuse files with which this node could not talk to the
 * others. Throws TlsConfigError if nodes must identify themselves and this one cannot.
 */
export async function openNodeCertificates(
  options: NodeCertificatesOptions,
): Promise<NodeCertificates> {
  const { config, listener, accepting, dialing } = options;
  const settings = config.security.forListener(listener);
  const current = () => ({ accepting: accepting.current(), dialing: dialing.current() });
  const isStrict = identifiesNodes(config) || nodeIn(dialing.current()) !== null;
  if (isStrict && config.security.protocolOf(listener) === "SSL") {
    validateMutualTls(current(), settings);
  }

  const { mustNameNode, tlsOptions, checkFor } = dialingCertificatesOf(settings, options);
  const mapSubject = await principalMapperOf(settings);
  const identityOf = (material: KeyMaterial): OwnIdentity => {
    const certificate = leafOf(material);
    const subject = certificate === undefined ? "" : subjectOf(certificate);
    const name = mapSubject(subject) ?? subject;
    const principal = isEmptyName(subject) || isEmptyName(name) ? null : `User:${name}`;
    return { principal, isCertified: nodeIn(material) !== null };
  };
  const demands = demandsOf(options, { isStrict, mustNameNode, identityOf });
  const wrongNode = demands.checkDeclaredNode(current());
  if (wrongNode !== null) throw new TlsConfigError(wrongNode);
  await guardStores(options, current, demands);
  return {
    tlsOptions,
    checkFor,
    ownIdentity: () => identityOf(dialing.current()),
    onChanged: (onChange) => void dialing.onChanged(onChange),
    checkOwn: () => accepting.checkDates() ?? checkHost(current(), demands),
  };
}

/** Returns how to connect with a listener's settings and stores, without validating them. */
export function dialingCertificatesOf(
  settings: ScopedSettings,
  { accepting, dialing }: Pick<NodeCertificatesOptions, "accepting" | "dialing">,
): DialingCertificates & { readonly mustNameNode: boolean } {
  const verifyHostname = verifiesHosts(settings);
  // This is decided once, so that reloading the files can introduce certificates that name nodes.
  const mustNameNode =
    nodeIn(accepting.current()) !== null && !settings.isGiven("sordini.node.principals");
  return {
    mustNameNode,
    tlsOptions: () => ({ ...presentable(dialing.current()), verifyHostname }),
    checkFor: (expected) => (certificate) =>
      checkCalledNode(certifiedNodeOf(certificate), expected, { mustNameNode }),
  };
}

/** Warns if the stores do not trust themselves, and checks each later reload. */
async function guardStores(
  { listener, accepting, dialing, acceptingRole, warnings }: NodeCertificatesOptions,
  current: () => NodeStores,
  demands: PeerDemands,
): Promise<void> {
  const faults = await findFaults(current(), [], demands);
  const reason = faults.get("serverTrust") ?? faults.get("clientTrust");
  if (reason !== undefined && acceptingRole !== null) {
    warnings.warn("This node has started with TLS stores that refuse its own certificate", {
      listener,
      reason,
    });
  }
  for (const store of new Set([accepting, dialing])) {
    store.addCheck(async (material) => {
      const next = {
        accepting: store === accepting ? material : accepting.current(),
        dialing: store === dialing ? material : dialing.current(),
      };
      const fault = await checkReload({ current: current(), next }, demands);
      return fault === null ? null : `Nodes could not connect on ${listener}. ${fault}`;
    });
  }
}

interface IdentityRules {
  readonly isStrict: boolean;
  readonly mustNameNode: boolean;
  readonly identityOf: (material: KeyMaterial) => OwnIdentity;
}

function demandsOf(options: NodeCertificatesOptions, rules: IdentityRules): PeerDemands {
  const { config, listener, host } = options;
  const { acls, security } = config;
  const settings = security.forListener(listener);
  const clientAuth = clientAuthOf(config, listener);
  const mayBeAnonymous =
    acls === undefined ||
    acls.allowsEveryoneIfNoAclFound ||
    (clientAuth === "none" && acls.superUsers.has(anonymousPrincipal));
  const needsPrincipal =
    security.protocolOf(listener) === "SSL" && (rules.isStrict || !mayBeAnonymous);
  const key = settings.isGiven("sordini.node.principals")
    ? "sordini.node.principals"
    : "super.users";
  const listed = parsePrincipals(settings.optional(key) ?? "");
  const checkPrincipal = ({ accepting, dialing }: NodeStores): string | null => {
    if (rules.mustNameNode && nodeIn(accepting) === null) return "The certificate names no node.";
    const { principal, isCertified } = rules.identityOf(dialing);
    if (!needsPrincipal || isCertified || listed.includes(principal ?? "")) return null;
    return `The certificate's principal ${principal} is not in ${key}.`;
  };
  const checkName = ({ dialing }: NodeStores): string | null => {
    if (!needsPrincipal || options.dialingRoles.length === 0) return null;
    const { principal, isCertified } = rules.identityOf(dialing);
    if (isCertified || principal !== null || leafOf(dialing) === undefined) return null;
    return `This node's certificate has an empty name, which is no identity. ${emptyNameAdvice}`;
  };
  const byClientAuth = { none: "ignored", requested: "optional", required: "required" } as const;
  return {
    host: verifiesHosts(settings) ? host : null,
    clientCertificate: needsPrincipal ? "required" : byClientAuth[clientAuth],
    checkDeclaredNode: (stores) => checkDeclaredNode(stores, options) ?? checkName(stores),
    checkPrincipal,
  };
}

function verifiesHosts(settings: ScopedSettings): boolean {
  return settings.optional("ssl.endpoint.identification.algorithm") !== "";
}

/** Returns null unless a certificate names another node, or lacks one of this node's roles. */
function checkDeclaredNode(
  stores: NodeStores,
  { config: { nodeId }, acceptingRole, dialingRoles }: NodeCertificatesOptions,
): string | null {
  const uses = dialingRoles.map((role) => ({ role, node: nodeIn(stores.dialing) }));
  if (acceptingRole !== null) uses.unshift({ role: acceptingRole, node: nodeIn(stores.accepting) });
  const problems = uses.map(({ role, node }) => node && checkCertifiedNode(node, { nodeId, role }));
  return problems.find((problem) => problem !== null) ?? null;
}

function validateMutualTls({ accepting, dialing }: NodeStores, settings: ScopedSettings): void {
  const certificate = leafOf(dialing);
  if (certificate === undefined) {
    throw new TlsConfigError(
      "Nodes identify themselves by a certificate, but this node has none. Set " +
        `${settings.describe("ssl.keystore.location")}; \`sordini certs\` can create the file.`,
    );
  }
  if (accepting.ca === undefined) {
    throw new TlsConfigError(
      "Without a trust store, any public CA could vouch for a node. Set " +
        `${settings.describe("ssl.truststore.location")}.`,
    );
  }
  if (!allowsUsage(certificate, "client")) {
    throw new TlsConfigError(
      `The certificate "${subjectOf(certificate)}" lacks the clientAuth usage, so other nodes ` +
        "would refuse it. Put a client certificate in sordini.node.keystore.location.",
    );
  }
}

function nodeIn(material: KeyMaterial) {
  const certificate = leafOf(material);
  return certificate === undefined ? null : certifiedNodeOf(certificate);
}
