/** How the client uses TLS. The options mean the same as those of Node's `tls.connect`. */
export interface TlsOptions {
  /** The CA certificates to trust, in PEM format. Default: the CAs that Node trusts. */
  readonly ca?: Pem | readonly Pem[] | undefined;
  /** The client's certificate chain for mutual TLS, in PEM format. It requires `key`. */
  readonly cert?: Pem | undefined;
  /** The private key of `cert`, in PEM format. */
  readonly key?: Pem | undefined;
  /** The password of an encrypted `key`. */
  readonly passphrase?: string | undefined;
  /** The name that every broker's certificate must contain. Default: the broker's host. */
  readonly servername?: string | undefined;
  /**
   * Whether a broker's certificate must contain its host name. Without this check, anyone with a
   * server certificate from a trusted CA can pose as a broker. Default: true.
   */
  readonly verifyHostname?: boolean | undefined;
}

/** The contents of a PEM file, not its path. */
export type Pem = string | Uint8Array;

/** How the client logs in. */
export type SaslOptions = SaslPasswordOptions | SaslTokenOptions;

/** Logs in with a user name and a password. */
export interface SaslPasswordOptions {
  /** "plain" sends the password to the broker, so use it only with `tls`. */
  readonly mechanism: "plain" | "scram-sha-256" | "scram-sha-512";
  /** The user. ACLs name it as the principal `User:<username>`. */
  readonly username: string;
  /** The password, or a function that returns the current one. */
  readonly password: Secret;
}

/** Logs in with an OAuth 2 access token. */
export interface SaslTokenOptions {
  /** The token is sent to the broker, so use this mechanism only with `tls`. */
  readonly mechanism: "oauthbearer";
  /** The token, such as a signed JWT. Pass a function, because tokens expire. */
  readonly token: Secret;
  /** Values to send with the token (KIP-342), such as Confluent Cloud's `logicalCluster`. */
  readonly extensions?: Readonly<Record<string, string>> | undefined;
}

/**
 * A password or a token. A function is called for each login: once per connection, and again before
 * that login expires. It should cache a token for as long as the token is fresh.
 */
export type Secret = string | (() => string | PromiseLike<string>);
