import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { exportJWK, generateKeyPair, SignJWT } from "jose";
import type { TokenLogin } from "../adapter.ts";

export interface IdentityProvider extends AsyncDisposable {
  /** The settings with which a broker accepts this provider's tokens. */
  readonly brokerSettings: Readonly<Record<string, string>>;
  readonly login: TokenLogin;
}

const audience = "kafka";

/**
 * Starts an OAuth provider on the loopback interface. It publishes its key as a JWKS, and returns a
 * signed token for `clientId` in exchange for that client's secret (RFC 6749, section 4.4).
 */
export async function startIdentityProvider(clientId: string): Promise<IdentityProvider> {
  const header = { alg: "RS256", kid: "1" };
  const { publicKey, privateKey } = await generateKeyPair(header.alg);
  const keys = [{ ...(await exportJWK(publicKey)), ...header }];
  const server = createServer();
  await once(server.listen(0, "127.0.0.1"), "listening");
  const issuer = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const token = await new SignJWT({ iss: issuer, aud: audience, sub: clientId })
    .setProtectedHeader(header)
    .setIssuedAt()
    .setExpirationTime("6h")
    .sign(privateKey);
  const endpoint = { url: `${issuer}/token`, clientId, clientSecret: "oauth-secret" };
  const authorization = `Basic ${btoa(`${clientId}:${endpoint.clientSecret}`)}`;
  server.on("request", ({ url, headers }, response) => {
    const respond = (status: number, body: object) =>
      response.writeHead(status, { "content-type": "application/json" }).end(JSON.stringify(body));
    if (url === "/keys") respond(200, { keys });
    else if (headers.authorization !== authorization) respond(401, { error: "invalid_client" });
    else respond(200, { access_token: token, token_type: "Bearer" });
  });
  return {
    brokerSettings: {
      "sasl.oauthbearer.jwks.endpoint.url": `${issuer}/keys`,
      "sasl.oauthbearer.expected.issuer": issuer,
      "sasl.oauthbearer.expected.audience": audience,
    },
    login: { mechanism: "OAUTHBEARER", token, endpoint },
    [Symbol.asyncDispose]: () => server[Symbol.asyncDispose](),
  };
}
