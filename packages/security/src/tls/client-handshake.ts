import { X509Certificate } from "node:crypto";
import { isIP, type Socket } from "node:net";
import {
  type ConnectionOptions,
  checkServerIdentity,
  connect,
  createSecureContext,
  type PeerCertificate,
  type TLSSocket,
} from "node:tls";
import type { Timer } from "@sordini/base";
import { runtimeSupports } from "@sordini/platform";
import type { Pem, TlsOptions } from "../client-options.ts";
import { ConnectError, secureStepMsMax } from "../connect-error.ts";
import { certificatesOf, isMistakenForSelfSigned } from "./trust.ts";

/**
 * Checks a server's certificate after its chain and host name have been verified. Returns null to
 * accept it, and otherwise the reason as a clause, such as "its certificate names node 2".
 */
export type CertificateCheck = (certificate: X509Certificate) => string | null;

export interface HandshakeOptions {
  /** The host name or IP address that was dialed. */
  readonly host: string;
  readonly tls: true | TlsOptions | (() => TlsOptions);
  readonly checkCertificate?: CertificateCheck | undefined;
  /** The application protocols to offer (ALPN). Kafka's protocol has none. */
  readonly protocols?: string[];
  /** Starts the time limit of the handshake. Default: a timer of `secureStepMsMax`. */
  readonly startTimer?: (onLate: () => void) => Timer;
}

/**
 * Performs the client's side of a TLS handshake. Rejects with a ConnectError.
 *
 * In TLS 1.3 the server checks the client's certificate after the client has finished, so a
 * handshake can still fail after this has resolved. `onOutcome` therefore receives every failure,
 * and it receives null when a connection that the server had accepted is closed.
 */
export async function startTls(
  tcpSocket: Socket,
  options: HandshakeOptions,
  onOutcome: (error: ConnectError | null) => void,
): Promise<TLSSocket> {
  try {
    const prepared = prepare(options);
    const { hasCertificate } = prepared;
    const socket = await handshake(tcpSocket, prepared, options.startTimer);
    const onEnded = (): void => {
      onOutcome(socket.bytesRead > 0 ? null : clientCertificateError(hasCertificate));
    };
    return socket.on("error", onEnded).once("close", onEnded);
  } catch (error) {
    if (error instanceof ConnectError) onOutcome(error);
    throw error;
  }
}

interface Prepared {
  readonly connectionOptions: ConnectionOptions;
  readonly hasCertificate: boolean;
  /** Decides about the server after the handshake. Null if the runtime has done that. */
  readonly verify: ((socket: TLSSocket) => Error | undefined) | null;
}

function prepare({ host, tls, checkCertificate, protocols }: HandshakeOptions): Prepared {
  try {
    const given: TlsOptions = typeof tls === "function" ? tls() : tls === true ? {} : tls;
    const { ca, cert, key, passphrase, servername = host, verifyHostname = true } = given;
    const checkIdentity = (certificate: PeerCertificate) =>
      (verifyHostname ? checkHostName(servername, certificate) : undefined) ??
      runCheck(checkCertificate, certificate);
    const verify: Prepared["verify"] =
      ca !== undefined && runtimeSupports.verificationWithoutRejection
        ? (socket) => checkChain(socket, [ca].flat()) ?? checkIdentity(socket.getPeerCertificate())
        : null;
    const connectionOptions: ConnectionOptions = {
      secureContext: createSecureContext({
        ca: ca === undefined ? undefined : [ca].flat().map(toNodePem),
        cert: cert === undefined ? undefined : toNodePem(cert),
        key: key === undefined ? undefined : toNodePem(key),
        passphrase,
        // As in Java, an intermediate CA in `ca` is trusted without its root.
        allowPartialTrustChain: ca !== undefined,
      }),
      host: servername,
      // RFC 6066 does not allow an IP address as the server name.
      ...(isIP(servername) === 0 ? { servername } : {}),
      ...(protocols && { ALPNProtocols: protocols }),
      rejectUnauthorized: verify === null,
      checkServerIdentity: (_, certificate) =>
        verify === null ? checkIdentity(certificate) : undefined,
    };
    return { connectionOptions, hasCertificate: cert !== undefined, verify };
  } catch (error) {
    if (error instanceof ConnectError) throw error;
    const message = `the client's TLS settings cannot be used (${reasonOf(error)})`;
    throw new ConnectError("invalidTlsOptions", message);
  }
}

/** Accepts what OpenSSL accepts, and a certificate that has the same subject as its CA. */
function checkChain(socket: TLSSocket, ca: readonly Pem[]): Error | undefined {
  if (socket.authorized) return undefined;
  const code = String(socket.authorizationError);
  const refusal = Object.assign(new Error("the certificate is not trusted"), { code });
  try {
    const leaf = new X509Certificate(socket.getPeerCertificate().raw);
    const trusted = certificatesOf(ca.map(toNodePem).join("\n"));
    return isMistakenForSelfSigned(leaf, { code, trusted, usage: "server" }) ? undefined : refusal;
  } catch {
    return refusal; // A malformed certificate cannot overrule OpenSSL.
  }
}

function toNodePem(pem: Pem): string | Buffer {
  return typeof pem === "string" ? pem : Buffer.from(pem);
}

function checkHostName(name: string, certificate: PeerCertificate): Error | undefined {
  if (checkServerIdentity(name, certificate) === undefined) return undefined;
  const names = certificate.subjectaltname ?? `CN=${String(certificate.subject?.CN)}`;
  return new ConnectError("wrongHostName", `its certificate is for ${names}, and not for ${name}`);
}

/** An exception in a TLS callback would end the process, so it counts as a rejection. */
function runCheck(
  check: CertificateCheck | undefined,
  { raw }: PeerCertificate,
): Error | undefined {
  try {
    const reason = check?.(new X509Certificate(raw)) ?? null;
    return reason === null ? undefined : new ConnectError("rejectedByCheck", reason);
  } catch (error) {
    const message = `its certificate could not be checked (${reasonOf(error)})`;
    return new ConnectError("rejectedByCheck", message);
  }
}

function handshake(
  tcpSocket: Socket,
  { connectionOptions, hasCertificate, verify }: Prepared,
  startTimer = startDefaultTimer,
): Promise<TLSSocket> {
  const closed = new ConnectError(null, "the connection was closed during the TLS handshake");
  if (tcpSocket.destroyed) return Promise.reject(closed);
  return new Promise((resolve, reject) => {
    const socket = connect({ ...connectionOptions, socket: tcpSocket });
    const timer = startTimer(() => {
      const message = "the TLS handshake did not complete in time";
      socket.destroy(new ConnectError(null, message));
    });
    socket.on("error", (error: Error) => {
      // Node sets `authorizationError` only if it has rejected the server's certificate.
      const isUntrusted = Boolean(socket.authorizationError);
      reject(classify(error, { isUntrusted, hasCertificate }));
    });
    socket.once("close", () => {
      timer.cancel();
      reject(closed);
    });
    socket.once("secureConnect", () => {
      timer.cancel();
      const refusal = verify?.(socket);
      if (refusal === undefined) resolve(socket);
      else socket.destroy(refusal);
    });
  });
}

function classify(
  error: NodeJS.ErrnoException,
  { isUntrusted, hasCertificate }: Readonly<Record<"isUntrusted" | "hasCertificate", boolean>>,
): ConnectError {
  if (error instanceof ConnectError) return error;
  const { code = "" } = error;
  if (code === "CERT_HAS_EXPIRED") {
    return new ConnectError("expiredCertificate", "its certificate has expired");
  }
  if (code === "CERT_NOT_YET_VALID") {
    return new ConnectError("expiredCertificate", "its certificate is not valid yet");
  }
  if (isUntrusted) {
    return new ConnectError("untrustedCertificate", `its certificate is not trusted (${code})`);
  }
  if (/WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG/.test(code)) {
    return new ConnectError("tlsUnsupported", "its listener does not use TLS");
  }
  if (/ALERT_.*(CERTIFICATE|UNKNOWN_CA)/.test(code)) return clientCertificateError(hasCertificate);
  const problem = code.startsWith("ERR_SSL_") ? "handshakeFailed" : null;
  return new ConnectError(problem, `the TLS handshake failed (${reasonOf(error)})`);
}

function clientCertificateError(hasCertificate: boolean): ConnectError {
  return hasCertificate
    ? new ConnectError("clientCertificateRejected", "it did not accept the client's certificate")
    : new ConnectError("clientCertificateMissing", "its listener requires a client certificate");
}

/** Node's argument errors quote the value, which may be a key, so only their code is shown. */
function reasonOf(error: unknown): string {
  if (!(error instanceof Error)) return "unknown error";
  const { code, reason } = error as { readonly code?: string; readonly reason?: string };
  return reason ?? (code?.startsWith("ERR_INVALID_ARG") ? code : error.message);
}

function startDefaultTimer(onLate: () => void): Timer {
  const timer = setTimeout(onLate, secureStepMsMax).unref();
  return { cancel: () => clearTimeout(timer) };
}
