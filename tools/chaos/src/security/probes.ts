// Each probe opens a new connection, to find out what a node accepts at this moment.

import { X509Certificate } from "node:crypto";
import { once } from "node:events";
import { connect as connectHttp2 } from "node:http2";
import { connect as connectTls } from "node:tls";
import { AuthenticationError, Client, type ClientOptions } from "@sordini/client";
import type { Endpoint } from "./operator.ts";

/** Returns whether the listener presents the certificate of `keyStore`, which is in PEM format. */
export async function presents(endpoint: Endpoint, keyStore: string): Promise<boolean> {
  // The certificate is compared with a known one, so its chain does not matter.
  const socket = connectTls({ ...endpoint, rejectUnauthorized: false });
  try {
    await once(socket, "secureConnect");
    return socket.getPeerX509Certificate()?.raw.equals(new X509Certificate(keyStore).raw) === true;
  } finally {
    socket.destroy();
  }
}

/**
 * Returns whether the listener accepts the certificate of `keyStore`. In TLS 1.3 the client
 * completes its handshake before the server has verified it, so this waits for an HTTP/2 frame.
 */
export async function acceptsCertificate(endpoint: Endpoint, keyStore: string): Promise<boolean> {
  const options = { key: keyStore, cert: keyStore, rejectUnauthorized: false };
  const session = connectHttp2(`https://${endpoint.host}:${endpoint.port}`, options);
  try {
    return await new Promise<boolean>((resolve) => {
      session.on("remoteSettings", () => resolve(true));
      session.on("error", () => resolve(false));
      session.on("close", () => resolve(false));
    });
  } finally {
    session.destroy();
  }
}

/** Returns whether a new SDK client is served. Throws if the failure is not a refusal. */
export async function acceptsClient(
  { host, port }: Endpoint,
  security: Pick<ClientOptions, "tls" | "sasl">,
): Promise<boolean> {
  await using client = new Client({ bootstrap: `${host}:${port}`, ...security });
  try {
    await client.admin().describeCluster();
    return true;
  } catch (error) {
    if (error instanceof AuthenticationError) return false;
    throw error;
  }
}
