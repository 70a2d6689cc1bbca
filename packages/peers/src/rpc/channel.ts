import { type ChannelOptions, Client, credentials } from "@grpc/grpc-js";
import { type Endpoint, formatEndpoint } from "@sordini/base";
import type { ClientSecurity } from "@sordini/security";
import { type Addressee, addressedTo } from "./addressee.ts";
import { channelOptions } from "./channel-options.ts";
import { needsDeferredDestroy } from "./deno-sessions.ts";
import { SecureCredentials } from "./secure/credentials.ts";
import type { CertificateCheck } from "@sordini/security/tls-client";

export type { CertificateCheck };

export interface OpenChannelOptions {
  /** Default: plaintext, without a login. */
  readonly security?: ClientSecurity | undefined;
  /** An additional check of the server's certificate. It has no effect without TLS. */
  readonly checkCertificate?: CertificateCheck | undefined;
  /** The node that the calls are meant for. Default: any node. */
  readonly addressee?: Addressee | undefined;
  /** Why this node cannot secure the connection. Every call then fails without being sent. */
  readonly refusal?: string | undefined;
  /** The address to connect to instead. The certificate must still name the endpoint's host. */
  readonly via?: Endpoint | undefined;
  /** Options of grpc-js that replace or extend `channelOptions`. */
  readonly grpcOptions?: ChannelOptions | undefined;
}

/**
 * Opens a channel to a node. It connects on first use and reconnects after a failure. Each new
 * connection performs the TLS handshake and the login that `security` asks for, and calls wait for
 * both in the order in which they were made.
 *
 * If a connection cannot be secured, its calls fail without having been executed: `toCallError`
 * gives them the kind "unreachable" and a `securityProblem`. The next call tries again.
 *
 * @example const client = openChannel({ host, port }, { security: { tls: { ca }, sasl } });
 */
export function openChannel(endpoint: Endpoint, options: OpenChannelOptions = {}): Client {
  const { security = {}, checkCertificate, grpcOptions, refusal, via = endpoint } = options;
  const { tls = false, sasl } = security;
  const address = formatEndpoint(via);
  const interceptors = options.addressee === undefined ? [] : [addressedTo(options.addressee)];
  const allOptions = { ...channelOptions, ...grpcOptions, interceptors };
  // The workaround for Deno needs each socket, which only our own credentials receive.
  if (tls === false && sasl === undefined && refusal === undefined && !needsDeferredDestroy) {
    return new Client(address, credentials.createInsecure(), allOptions);
  }
  const secure: SecureCredentials = new SecureCredentials({
    refusal,
    tls: tls === false ? null : { host: endpoint.host, tls, checkCertificate },
    login: sasl === undefined ? null : { sasl, client: () => client },
  });
  const client = new Client(address, secure, {
    ...allOptions,
    interceptors: [...interceptors, secure.interceptor],
  });
  return client;
}
