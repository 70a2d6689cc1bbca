import { once } from "node:events";
import { duplexPair } from "node:stream";
import { connect, createSecureContext, type SecureContextOptions } from "node:tls";
import { acceptHandshake } from "./handshake.ts";
import type { KeyMaterial } from "./key-material.ts";
import { TlsConfigError } from "./settings.ts";
import { certificatesOf, isMistakenForSelfSigned } from "./trust.ts";

/** Why each side's certificate is not trusted by the other. Null if it is, or if there is none. */
export interface TrialOutcome {
  readonly server: string | null;
  readonly client: string | null;
}

type Side = KeyMaterial & SecureContextOptions;

/**
 * Performs a mutual handshake in memory, without checking host names. An empty `ca` trusts nothing.
 * Rejects with OpenSSL's error if the two sides cannot negotiate TLS at all.
 */
export async function trialHandshake(sides: {
  readonly client: Side;
  readonly server: Side;
}): Promise<TrialOutcome> {
  const [clientContext, serverContext] = [contextOf(sides.client), contextOf(sides.server)];
  const [near, far] = duplexPair();
  const accepted = acceptHandshake(far, {
    secureContext: serverContext,
    trusted: certificatesOf(sides.server.ca),
    requestCert: true,
    requireCert: false,
    alpnProtocol: "h2",
  });
  const client = connect({
    socket: near,
    secureContext: clientContext,
    rejectUnauthorized: false,
    checkServerIdentity: () => undefined,
  });
  try {
    const [{ untrustedReason }] = await Promise.all([accepted, once(client, "secureConnect")]);
    const code = String(client.authorizationError);
    const context = { code, trusted: certificatesOf(sides.client.ca), usage: "server" } as const;
    const isTrusted =
      client.authorized || isMistakenForSelfSigned(client.getPeerX509Certificate(), context);
    return { server: isTrusted ? null : code, client: untrustedReason };
  } finally {
    client.destroy();
    far.destroy();
  }
}

/**
 * Proves that this runtime refuses a client certificate for which no CA vouches. `acceptHandshake`
 * learns that from a private member, which another runtime may implement differently. Throws
 * TlsConfigError.
 */
export async function proveClientVerification(own: KeyMaterial): Promise<void> {
  const failure = await trialHandshake({ client: own, server: { ...own, ca: "" } }).then(
    ({ client }) => (client === null ? "it did not refuse an untrusted one" : null),
    (error: unknown) => (error as Error).message,
  );
  if (failure === null) return;
  throw new TlsConfigError(
    `This runtime cannot verify client certificates: ${failure}. Run the server with Node.js 26.`,
  );
}

function contextOf(side: Side) {
  // For an empty string, Node would use its own CAs.
  const ca = side.ca === "" ? [] : side.ca;
  return createSecureContext({ ...side, ca, allowPartialTrustChain: true });
}
