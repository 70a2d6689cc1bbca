import { constants, type X509Certificate } from "node:crypto";
import type { Duplex } from "node:stream";
import { createSecureContext, type SecureContext, type TLSSocket } from "node:tls";
import { bounded, type Clock, type Timers } from "@sordini/base";
import type { ClientCertificate } from "../identity.ts";
import { isEmptyName } from "../nodes.ts";
import type { SecuritySettings } from "../settings.ts";
import { certifiedNodeOf, subjectOf } from "./certificate-names.ts";
import { CertificateWatch } from "./certificate-watch.ts";
import { acceptHandshake, type Handshake } from "./handshake.ts";
import type { KeyStore } from "./key-store.ts";
import { type PrincipalMapper, principalMapperOf } from "./principal-rules.ts";
import { dhparam, type ProtocolOptions, protocolOptionsOf } from "./protocol-options.ts";
import { proveClientVerification } from "./trial-handshake.ts";

/** The values of `ssl.client.auth`. */
export type ClientAuth = "none" | "requested" | "required";

export interface TlsServerOptions {
  readonly keyStore: Pick<KeyStore, "current" | "onChanged">;
  readonly settings: SecuritySettings;
  readonly clientAuth: ClientAuth;
  /** Other nodes identify themselves by a certificate even if `clientAuth` is "none". */
  readonly servesPeers: boolean;
  /** With SASL, the login names the client, so no mapping rule has to match its certificate. */
  readonly usesSasl: boolean;
  /** The application protocol. Default: `h2`, because gRPC clients insist on it. */
  readonly alpnProtocol?: string;
  readonly clock: Clock;
  readonly timers: Timers;
}

export interface SecureConnection {
  readonly kind: "secure";
  readonly socket: TLSSocket;
  /** Null unless the client has presented a trusted certificate. */
  readonly certificate: ClientCertificate | null;
}

/** Says why a connection was refused or closed. */
export interface TlsFailure {
  /** Whether the client's certificate is at fault, or TLS could not be negotiated at all. */
  readonly kind: "certificate" | "handshake";
  readonly reason: string;
  readonly advice: string;
  /** The subject that the client's certificate declares, if there is one. */
  readonly subject: string | null;
}

const untrustedAdvice =
  "Give the client a valid certificate, or add its CA to ssl.truststore.location";

/**
 * The server's side of TLS for one listener. It performs handshakes with the key store's current
 * contents, derives each client's principal, and closes a connection when its certificate stops
 * being valid.
 */
export class TlsServer {
  readonly #options: TlsServerOptions;
  readonly #protocolOptions: ProtocolOptions;
  readonly #mapSubject: PrincipalMapper;
  readonly #watch: CertificateWatch;
  readonly #closingListeners: (() => void)[] = [];
  #secureContext: SecureContext;

  private constructor(options: TlsServerOptions, mapSubject: PrincipalMapper) {
    this.#options = options;
    this.#protocolOptions = protocolOptionsOf(options.settings);
    this.#mapSubject = mapSubject;
    this.#watch = new CertificateWatch(options);
    this.#secureContext = this.#applyStores();
    options.keyStore.onChanged(() => {
      this.#secureContext = this.#applyStores();
    });
  }

  /** Creates a server that applies each reload of the key store. Throws TlsConfigError. */
  static async create(options: TlsServerOptions): Promise<TlsServer> {
    const { keyStore, settings } = options;
    const material = keyStore.current();
    const verifiesClients = material.key !== undefined && requestsCertificates(options);
    if (verifiesClients) await proveClientVerification(material);
    return new TlsServer(options, await principalMapperOf(settings));
  }

  /**
   * Performs the handshake on a stream whose first bytes are unread. There is no deadline;
   * destroy the stream to cancel it. Never rejects.
   *
   * @param onInvalid Called if the connection is closed later because of its certificate.
   */
  async accept(
    stream: Duplex,
    onInvalid: (failure: TlsFailure) => void,
  ): Promise<SecureConnection | TlsFailure> {
    const { clientAuth, alpnProtocol = "h2" } = this.#options;
    const outcome = await acceptHandshake(stream, {
      secureContext: this.#secureContext,
      trusted: this.#watch.trusted,
      requestCert: requestsCertificates(this.#options),
      requireCert: clientAuth === "required",
      alpnProtocol,
    })
      .then((handshake) => this.#identify(handshake, onInvalid))
      .catch(failureOf);
    if (outcome.kind !== "secure") stream.destroy();
    return outcome;
  }

  /** Calls `listener` just before any connection is closed because of its certificate. */
  onClosingInvalid(listener: () => void): void {
    this.#closingListeners.push(listener);
  }

  #identify(
    { socket, chain, untrustedReason }: Handshake,
    onInvalid: (failure: TlsFailure) => void,
  ): SecureConnection | TlsFailure {
    const { clientAuth } = this.#options;
    const [leaf, ...issuers] = chain;
    const anonymous = { kind: "secure", socket, certificate: null } as const;
    if (leaf === undefined) return clientAuth === "required" ? missingCertificate : anonymous;
    const subject = subjectOf(leaf);
    if (untrustedReason !== null) {
      // With `ssl.client.auth=none`, the listener requests a certificate only to recognize other
      // nodes. A client that sends an unrelated one is therefore anonymous, and is not refused.
      return clientAuth === "none" ? anonymous : untrusted(subject, untrustedReason);
    }
    const certificate = this.#describe(leaf, subject);
    if (certificate === null) {
      const advice = "Add a rule for this subject, or end the rules with DEFAULT";
      const reason = "no rule in ssl.principal.mapping.rules matches its subject";
      return { kind: "certificate", reason, advice, subject };
    }
    const stopWatching = this.#watch.add([leaf, ...issuers], (reason) => {
      for (const listener of this.#closingListeners) listener();
      socket.destroy();
      onInvalid(untrusted(subject, reason));
    });
    socket.once("close", stopWatching);
    return { kind: "secure", socket, certificate };
  }

  /** Returns null if the certificate must name the client, but no mapping rule matches. */
  #describe(leaf: X509Certificate, subject: string): ClientCertificate | null {
    const { clientAuth, usesSasl } = this.#options;
    const isForPeersOnly = clientAuth === "none";
    const name = this.#mapSubject(subject) ?? (isForPeersOnly || usesSasl ? subject : null);
    if (name === null) return null;
    return {
      principal: `User:${name}`,
      node: certifiedNodeOf(leaf),
      isForPeersOnly,
      hasEmptySubject: isEmptyName(subject),
    };
  }

  #applyStores(): SecureContext {
    const material = this.#options.keyStore.current();
    this.#watch.trust(material.ca);
    return createSecureContext({
      ...material,
      ...this.#protocolOptions,
      dhparam,
      honorCipherOrder: true,
      // As in Java, an intermediate CA in the trust store is trusted without its root.
      allowPartialTrustChain: true,
      // A resumed session would skip the verification of the client's certificate.
      secureOptions: constants.SSL_OP_NO_TICKET | constants.SSL_OP_NO_RENEGOTIATION,
      // Without this, OpenSSL aborts the handshake of a client that tries to resume.
      sessionIdContext: "sordini",
    });
  }
}

/** Without a trust store, a certificate from any public CA could pass as that of a node. */
function requestsCertificates({ clientAuth, servesPeers, keyStore }: TlsServerOptions): boolean {
  return clientAuth !== "none" || (servesPeers && keyStore.current().ca !== undefined);
}

const missingCertificate: TlsFailure = {
  kind: "certificate",
  reason: "the client sent none",
  advice: "Give the client a certificate from a CA in ssl.truststore.location",
  subject: null,
};

function untrusted(subject: string, reason: string): TlsFailure {
  return { kind: "certificate", reason, advice: untrustedAdvice, subject: bounded(subject) };
}

function failureOf(error: unknown): TlsFailure {
  const { code = "", reason, message } = error as Error & { code?: string; reason?: string };
  if (code === "ERR_SSL_PEER_DID_NOT_RETURN_A_CERTIFICATE") return missingCertificate;
  const advice = /PROTOCOL|VERSION|CIPHER/.test(code)
    ? "Compare ssl.enabled.protocols and ssl.cipher.suites with what the client supports"
    : "Check that the client trusts this node's CA, and uses a host name in its certificate";
  return { kind: "handshake", reason: reason ?? message, advice, subject: null };
}
