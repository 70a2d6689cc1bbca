import type { X509Certificate } from "node:crypto";
import type { NodeId } from "@sordini/base";
import type { ScopedSettings } from "@sordini/configs";
import type { NodeRole } from "@sordini/grpc-listener";
import type { OpenChannelOptions } from "@sordini/rpc";
import {
  checkCalledNode,
  checkCertifiedNode,
  type NodeClaim,
  type OwnIdentity,
  type TlsOptions,
} from "@sordini/security";
import {
  certificatesOf,
  certifiedNodeOf,
  type KeyStore,
  principalMapperOf,
  subjectOf,
  TlsConfigError,
} from "@sordini/security/tls";

export { TlsConfigError };

export interface NodeCertificatesOptions {
  readonly nodeId: NodeId;
  /** The roles in which this node connects to the listener. */
  readonly dialingRoles: readonly NodeRole[];
  /** The role in which this node serves the listener, or null if it only connects to it. */
  readonly acceptingRole: NodeRole | null;
  readonly settings: ScopedSettings;
  /** The listener's own stores. */
  readonly accepting: KeyStore;
  /** The stores for connecting, which differ if `sordini.node.keystore.location` is set. */
  readonly dialing: KeyStore;
  readonly usesSasl: boolean;
}

/** How this node uses TLS with other nodes on one listener. */
export interface NodeCertificates {
  /** Returns the options for a new connection, from the current contents of the stores. */
  readonly tlsOptions: () => TlsOptions;
  /** Returns the check for the certificate of a node that this one connects to. */
  readonly checkFor: (expected: NodeClaim) => OpenChannelOptions["checkCertificate"];
  /** Returns how another node with the same settings sees this node's current certificate. */
  readonly ownIdentity: () => OwnIdentity;
  /** Calls `listener` after each reload of that certificate. */
  readonly onChanged: (listener: () => void) => void;
}

/** The object identifier of the extended key usage clientAuth (RFC 5280, section 4.2.1.12). */
const clientAuthUsage = "1.3.6.1.5.5.7.3.2";

/** Throws TlsConfigError if other nodes could never accept this node's certificates. */
export async function openNodeCertificates(
  options: NodeCertificatesOptions,
): Promise<NodeCertificates> {
  const { nodeId, dialingRoles, acceptingRole, settings, accepting, dialing, usesSasl } = options;
  if (acceptingRole !== null) validateClaim(accepting, { nodeId, role: acceptingRole });
  for (const role of dialingRoles) validateClaim(dialing, { nodeId, role });
  if (!usesSasl) validateMutualTls(dialing, settings);

  const verifyHostname = settings.optional("ssl.endpoint.identification.algorithm") !== "";
  // This is decided once, so that reloading the files can introduce certificates that name nodes.
  const mustNameNode = nodeIn(accepting) !== null && !settings.isGiven("sordini.node.principals");
  const mapSubject = await principalMapperOf(settings);
  return {
    tlsOptions() {
      const material = dialing.current();
      // With SASL a certificate is optional, and the other node may refuse one that is unsuitable.
      const isPresented = !usesSasl || canIdentifyClient(certificateIn(dialing));
      return isPresented ? { ...material, verifyHostname } : { ca: material.ca, verifyHostname };
    },
    checkFor: (expected) => (certificate) =>
      checkCalledNode(certifiedNodeOf(certificate), expected, { mustNameNode }),
    ownIdentity() {
      const certificate = certificateIn(dialing);
      const subject = certificate === undefined ? null : subjectOf(certificate);
      const principal = subject === null ? null : `User:${mapSubject(subject) ?? subject}`;
      return { principal, isCertified: nodeIn(dialing) !== null };
    },
    onChanged: (listener) => void dialing.onChanged(listener),
  };
}

function validateClaim(store: KeyStore, claim: NodeClaim): void {
  const node = nodeIn(store);
  const problem = node === null ? null : checkCertifiedNode(node, claim);
  if (problem !== null) throw new TlsConfigError(problem);
}

function validateMutualTls(dialing: KeyStore, settings: ScopedSettings): void {
  const certificate = certificateIn(dialing);
  if (certificate === undefined) {
    throw new TlsConfigError(
      "Nodes identify themselves by a certificate, but this node has none. Set " +
        `${settings.describe("ssl.keystore.location")}; \`sordini certs\` can create the file.`,
    );
  }
  if (dialing.current().ca === undefined) {
    throw new TlsConfigError(
      "Without a trust store, any public CA could vouch for a node. Set " +
        `${settings.describe("ssl.truststore.location")}.`,
    );
  }
  if (!canIdentifyClient(certificate)) {
    throw new TlsConfigError(
      `The certificate "${subjectOf(certificate)}" lacks the clientAuth usage, so other nodes ` +
        "would refuse it. Put a client certificate in sordini.node.keystore.location.",
    );
  }
}

/** A certificate without extended key usages may be used for anything. */
function canIdentifyClient(certificate: X509Certificate | undefined): boolean {
  return certificate !== undefined && (certificate.keyUsage?.includes(clientAuthUsage) ?? true);
}

function nodeIn(store: KeyStore) {
  const certificate = certificateIn(store);
  return certificate === undefined ? null : certifiedNodeOf(certificate);
}

function certificateIn(store: KeyStore): X509Certificate | undefined {
  return certificatesOf(store.current().cert)[0];
}
