import { usesSasl } from "@sordini/base";
import type { NodeRole } from "@sordini/grpc-listener";
import { defaultNodePrincipals, type OwnIdentity, type PasswordOptions } from "@sordini/security";
import { parsePrincipals } from "../config/acl-settings.ts";
import type { ServerConfig } from "../config/server-config.ts";
import type { NodeSecurity } from "../connections/listener-context.ts";
import type { ListenerTls } from "../connections/listener-tls.ts";
import { ServerError } from "../server-error.ts";
import { dialingSettingsOf } from "./dialing-settings.ts";
import type { NodeCertificates } from "./node-certificates.ts";
import { nodeLoginOf } from "./node-login.ts";

/** A listener between nodes, which this node serves, connects to, or both. */
interface PeerListener {
  readonly listener: string;
  /** The role that serves the listener. */
  readonly role: NodeRole;
  /** The roles in which this node connects to it. */
  readonly dialingRoles: readonly NodeRole[];
}

interface Credentials {
  readonly certificates: NodeCertificates | undefined;
  readonly login: PasswordOptions | undefined;
}

/** Loads and validates this node's credentials. Throws ServerError. */
export async function openNodeSecurity(
  config: ServerConfig,
  tls: ListenerTls,
): Promise<NodeSecurity> {
  const migration = config.text("sordini.tls.migration");
  const dialing = new Map<NodeRole, Credentials>();
  const principals = new Map<string, ReadonlySet<string>>();
  for (const peerListener of peerListenersOf(config)) {
    const { listener, role, dialingRoles } = peerListener;
    if (config.security.protocolOf(listener) === "PLAINTEXT") continue;
    const isDialed = dialingRoles.length > 0;
    const credentials = {
      certificates: await loadCertificates(peerListener, { config, tls }),
      login: isDialed ? await nodeLoginOf(config, peerListener) : undefined,
    };
    principals.set(listener, nodePrincipalsOf(config, listener, credentials.certificates));
    // Until every node accepts TLS, no node may use it.
    const isTooEarly = credentials.certificates && migration === "accept-both";
    if (isDialed && !isTooEarly) dialing.set(role, credentials);
  }
  const grpcOptions = { "grpc.primary_user_agent": `sordini-node-${config.nodeId}` };
  return {
    channelTo(expected) {
      const { certificates, login } = dialing.get(expected.role) ?? {};
      const security = { tls: certificates?.tlsOptions, sasl: login };
      return { security, checkCertificate: certificates?.checkFor(expected), grpcOptions };
    },
    policyOf(listener) {
      if (config.security.protocolOf(listener) === "PLAINTEXT") return null;
      return {
        principals: principals.get(listener) ?? new Set(),
        acceptsPlaintext: tls.acceptsPlaintext(listener),
      };
    },
  };
}

function peerListenersOf(config: ServerConfig): PeerListener[] {
  const { isBroker, isController, controllerListeners, replicationListener } = config;
  const dialed = config.security.controllerListenerName;
  const ownRoles: NodeRole[] = [];
  if (isBroker) ownRoles.push("broker");
  if (isController) ownRoles.push("controller");
  const listeners: PeerListener[] = [
    { listener: dialed, role: "controller", dialingRoles: ownRoles },
  ];
  for (const { name } of controllerListeners) {
    if (name !== dialed) listeners.push({ listener: name, role: "controller", dialingRoles: [] });
  }
  if (replicationListener !== null) {
    listeners.push({ listener: replicationListener, role: "broker", dialingRoles: ["broker"] });
  }
  return listeners;
}

/** Returns undefined if the listener does not use TLS. Throws ServerError. */
async function loadCertificates(
  { listener, role, dialingRoles }: PeerListener,
  { config, tls }: { readonly config: ServerConfig; readonly tls: ListenerTls },
): Promise<NodeCertificates | undefined> {
  const accepting = tls.keyStoreOf(listener);
  if (accepting === null) return undefined;
  const { openNodeCertificates, TlsConfigError } = await import("./node-certificates.ts");
  const settings = config.security.forListener(listener);
  try {
    return await openNodeCertificates({
      nodeId: config.nodeId,
      dialingRoles,
      acceptingRole: tls.serverOf(listener) === null ? null : role,
      settings,
      accepting,
      dialing: await tls.openKeyStore(listener, dialingSettingsOf(settings)),
      usesSasl: config.security.protocolOf(listener) === "SASL_SSL",
    });
  } catch (error) {
    if (!(error instanceof TlsConfigError)) throw error;
    throw new ServerError(`Cannot set up TLS between nodes on ${listener}. ${error.message}`);
  }
}

/** Returns `sordini.node.principals` or its default. */
function nodePrincipalsOf(
  { security }: ServerConfig,
  listener: string,
  certificates: NodeCertificates | undefined,
): ReadonlySet<string> {
  const settings = security.forListener(listener);
  const key = "sordini.node.principals";
  if (settings.isGiven(key)) return new Set(parsePrincipals(settings.optional(key) ?? ""));

  const superUsers = parsePrincipals(settings.optional("super.users") ?? "");
  const principals = new Set<string>();
  const addDefaults = (): void => {
    const own: OwnIdentity = certificates?.ownIdentity() ?? { principal: null, isCertified: false };
    // With SASL, the nodes' password identifies a node. Their user name does not, because a token
    // or a stored user can have it too.
    const principal = usesSasl(security.protocolOf(listener)) ? null : own.principal;
    const defaults = defaultNodePrincipals({ ...own, principal }, superUsers);
    for (const each of defaults) principals.add(each);
  };
  addDefaults();
  // Other nodes may still use the previous shared certificate, so its principal stays in the set.
  certificates?.onChanged(addDefaults);
  return principals;
}
