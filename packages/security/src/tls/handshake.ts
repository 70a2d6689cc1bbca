// This module uses a TLSSocket without a `tls.Server`, and therefore three of its private members.
// A `tls.Server` discards the intermediate certificates that a client sends, and cannot trust an
// intermediate CA without its root. Each listener proves at its start that they still refuse a bad
// certificate (`proveClientVerification`).

import type { X509Certificate } from "node:crypto";
import type { Duplex } from "node:stream";
import { type SecureContext, TLSSocket } from "node:tls";
import { isMistakenForSelfSigned } from "./trust.ts";

interface SocketInternals {
  /** While this is true, Node's HTTP/2 server does not use the socket. */
  secureConnecting: boolean;
  /** Deno returns only the error's code, or an empty string for a trusted certificate. */
  readonly ssl: { verifyError(): NodeJS.ErrnoException | string | null };
  /** Makes the socket report TLS errors as "error" events. */
  _releaseControl(): void;
}

export interface HandshakeOptions {
  readonly secureContext: SecureContext;
  /** The CAs of `secureContext`. */
  readonly trusted: readonly X509Certificate[];
  readonly requestCert: boolean;
  /** Whether a client without a certificate receives an alert. */
  readonly requireCert: boolean;
  /** The only protocol that a client may choose with ALPN. Kafka's clients do not use ALPN. */
  readonly alpnProtocol: string;
}

/** A completed handshake. It says nothing about the client until `untrustedReason` is checked. */
export interface Handshake {
  readonly socket: TLSSocket;
  /** The client's certificate and the issuers that it sent. Empty if it sent none. */
  readonly chain: readonly X509Certificate[];
  /** Why `chain` is not trusted. Null if it is, or if the chain is empty. */
  readonly untrustedReason: string | null;
}

/**
 * Performs the server's side of a handshake on a stream whose first bytes are unread. Any error,
 * then or later, destroys the socket and the stream. Rejects with OpenSSL's error, or when the
 * stream closes.
 */
export async function acceptHandshake(
  stream: Duplex,
  { secureContext, trusted, requestCert, requireCert, alpnProtocol }: HandshakeOptions,
): Promise<Handshake> {
  const socket = new TLSSocket(stream, {
    isServer: true,
    secureContext,
    requestCert,
    rejectUnauthorized: requireCert,
    ALPNProtocols: [alpnProtocol],
  });
  const internals = socket as unknown as SocketInternals;
  internals._releaseControl();
  socket.disableRenegotiation();
  socket.on("error", () => socket.destroy());
  await whenSecure(socket);

  internals.secureConnecting = false;
  // The first bytes decide the protocol. Node would refuse HTTP/2 from a proxy that omits ALPN.
  socket.alpnProtocol = alpnProtocol;
  const chain: X509Certificate[] = [];
  // Only the first call returns the issuers.
  for (let each = socket.getPeerX509Certificate(); each; each = each.issuerCertificate) {
    chain.push(each);
  }
  const error = chain.length === 0 ? null : internals.ssl.verifyError();
  if (error === null || error === "") return { socket, chain, untrustedReason: null };
  if (typeof error === "string") return { socket, chain, untrustedReason: error };
  const isValid = isMistakenForSelfSigned(chain[0], { code: error.code, trusted, usage: "client" });
  // After a semicolon, Node suggests a flag that has no effect on a trust store.
  return { socket, chain, untrustedReason: isValid ? null : error.message.replace(/;.*/s, "") };
}

function whenSecure(socket: TLSSocket): Promise<void> {
  return new Promise((resolve, reject) => {
    socket.once("secure", resolve);
    socket.once("error", reject);
    socket.once("close", () => reject(new Error("the connection was closed")));
  });
}
