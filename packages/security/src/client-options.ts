import type { SaslOptions, TlsOptions } from "@sordini/model";

export type {
  Pem,
  SaslOptions,
  SaslPasswordOptions,
  SaslTokenOptions,
  Secret,
  TlsOptions,
} from "@sordini/model";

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
