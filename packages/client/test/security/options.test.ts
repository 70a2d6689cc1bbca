import { inspect } from "node:util";
import { expect, test } from "vitest";
import { Client, type SordiniError } from "../../src/index.ts";

const secret = "hunter2-planted";
const cert = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
const label = "PRIVATE KEY";
const key = `-----BEGIN ${label}-----\n${secret}\n-----END ${label}-----\n`;
const plain = { mechanism: "plain", username: "alice", password: secret } as const;

function errorOf(options: object): SordiniError | null {
  try {
    void new Client({ bootstrap: "127.0.0.1:1", ...options });
    return null;
  } catch (error) {
    return error as SordiniError;
  }
}

test.each<[object, string]>([
  [{ ssl: true }, "Unsupported option ssl for a client: use new Client({ tls: true })"],
  [{ "security.protocol": "SSL" }, "pass tls for SSL, sasl for SASL_PLAINTEXT"],
  [{ tls: key }, "tls must be true, an object such as { ca }, or a function"],
  [{ tls: { ca: "/etc/ca.pem" } }, "tls.ca must be the contents of a PEM file, not its path"],
  [{ tls: { ca: [cert, "ca.pem"] } }, "tls.ca must be the contents of a PEM file"],
  [{ tls: { ca: Buffer.from([0x30, 0x82]) } }, 'has no "BEGIN CERTIFICATE" block'],
  [{ tls: { cert: key, key: cert } }, "tls.cert must be in PEM format"],
  [{ tls: { cert, key: secret } }, "tls.key must be the contents of a PEM file"],
  [{ tls: { key } }, "tls.cert and tls.key must be passed together"],
  [{ tls: { cert, key, passphrase: [secret] } }, "tls.passphrase must be a string, got an array"],
  [{ tls: { rejectUnauthorized: false } }, "certificates are always verified"],
  [{ tls: { serverName: "a" } }, "did you mean servername?"],
  [{ sasl: `alice:${secret}` }, "sasl must be an object"],
  [{ sasl: { ...plain, mechanism: "SCRAM-SHA-512" } }, '(did you mean "scram-sha-512"?)'],
  [{ sasl: { ...plain, mechanism: "gssapi" } }, 'sasl.mechanism must be one of "plain", '],
  [{ sasl: { ...plain, password: undefined } }, "Missing option password"],
  [{ sasl: { ...plain, password: Buffer.from(secret) } }, "must be a string or a function"],
  [{ sasl: { ...plain, username: "" } }, "sasl.username must not be empty"],
  [{ sasl: { mechanism: "oauthbearer", oauthBearerProvider: secret } }, "pass token, a function"],
  [{ sasl: { mechanism: "oauthbearer", token: "t", extensions: { auth: secret } } }, 'got "auth"'],
  [{ sasl: { mechanism: "oauthbearer", token: secret, extensions: { a: "\x01" } } }, "printable"],
])("invalid security option %# is explained without its secret", (options, message) => {
  const error = errorOf(options);
  expect(error).toMatchObject({
    code: "INVALID_CONFIG",
    message: expect.stringContaining(message),
  });
  expect(inspect(error)).not.toContain(secret);
});

test("S12: inspecting a client, or what it has created, shows no secret", async () => {
  const tls = { ca: Buffer.from(cert), cert, key, passphrase: secret };
  await using client = new Client({ bootstrap: "127.0.0.1:1", tls, sasl: plain });
  const all = [client, client.producer(), client.consumer({ group: "g" }), client.admin()];
  expect(inspect(all, { depth: null, showHidden: true })).not.toContain(secret);
});
