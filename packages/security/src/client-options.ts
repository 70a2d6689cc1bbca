/** How a client or a node secures the connections that it opens. */
export interface ClientSecurity {
  /**
   * Enables TLS. `true` trusts the CAs that Node trusts. A function is called for each new
   * connection, so that renewed certificates apply without a restart.
   */
  readonly tls?: boolean | TlsOptions | (() => TlsOptions) | undefined;
  /** Logs in on each connection, and again before the login expires. */
  readonly sasl?: SaslOptions | undefined;
}

/** The options have the same names and meanings as those of Node's `tls.connect`. */
export interface TlsOptions {
  /** The CA certificates to trust, in PEM format. Default: the CAs that Node trusts. */
  readonly ca?: Pem | readonly Pem[] | undefined;
  /** The client's certificate chain for mutual TLS, in PEM format. */
  readonly cert?: Pem | undefined;
  /** The private key of `cert`, in PEM format. */
  readonly key?: Pem | undefined;
  /** The password of an encrypted `key`. */
  readonly passphrase?: string | undefined;
  /** The name that a broker's certificate must contain. Default: the host of its address. */
  readonly servername?: string | undefined;
  /** Whether a broker's certificate must contain its host name. Default: true. */
  readonly verifyHostname?: boolean | undefined;
}

/** The contents of a PEM file, not its path. */
export type Pem = string | Uint8Array;

export type SaslOptions = PasswordOptions | TokenOptions;

export interface PasswordOptions {
  readonly mechanism: "plain" | "scram-sha-256" | "scram-sha-512";
  readonly username: string;
  readonly password: Secret;
}

export interface TokenOptions {
  readonly mechanism: "oauthbearer";
  /** A signed JWT. Pass a function, because tokens expire. */
  readonly token: Secret;
}

/** A function is called for each login, so that a changed secret applies without a restart. */
export type Secret = string | (() => string | Promise<string>);
