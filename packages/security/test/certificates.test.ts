import { createPrivateKey, X509Certificate } from "node:crypto";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { connect, createServer, type TLSSocket } from "node:tls";
import { expect, onTestFinished, test } from "vitest";
import {
  type CertificateAndKey,
  createCa,
  issueClientCertificate,
  issueNodeCertificate,
} from "../src/certificates/index.ts";

const ca = await createCa();
const node = await issueNodeCertificate(ca, { nodeId: 7, hosts: ["kafka-7", "127.0.0.1", "::1"] });
const alice = await issueClientCertificate(ca, { name: "alice" });

/** Completes a mutual TLS handshake, and returns the client's subject as the server sees it. */
async function handshake(server: CertificateAndKey, client: CertificateAndKey): Promise<string> {
  const listener = createServer({ ...server, ca: ca.cert, requestCert: true });
  onTestFinished(() => void listener.close());
  await once(listener.listen(0, "127.0.0.1"), "listening");
  const { port } = listener.address() as AddressInfo;
  const socket = connect({ ...client, ca: ca.cert, host: "127.0.0.1", port });
  onTestFinished(() => void socket.destroy());
  const [[accepted]] = await Promise.all([
    once(listener, "secureConnection"),
    once(socket, "secureConnect"),
  ]);
  return (accepted as TLSSocket).getPeerX509Certificate()?.subject ?? "";
}

test("a node accepts clients and other nodes of the same CA", async () => {
  expect(await handshake(node, alice)).toBe("CN=alice");
  expect(await handshake(node, node)).toBe("CN=node-7");
});

test("a client's certificate cannot pose as a server, even with the server's name", async () => {
  const impostor = await issueClientCertificate(ca, { name: "127.0.0.1" });
  await expect(handshake(impostor, alice)).rejects.toMatchObject({ code: "INVALID_PURPOSE" });
});

test("a node's certificate names its hosts and each of its roles", async () => {
  expect(new X509Certificate(node.cert).subjectAltName?.split(", ")).toEqual([
    "DNS:kafka-7",
    "IP Address:127.0.0.1",
    "IP Address:0:0:0:0:0:0:0:1",
    "URI:urn:sordini:broker:7",
    "URI:urn:sordini:controller:7",
  ]);
  const broker = await issueNodeCertificate(ca, { nodeId: 8, roles: ["broker"], hosts: [] });
  expect(new X509Certificate(broker.cert).subjectAltName).toBe("URI:urn:sordini:broker:8");
});

test("only the CA can sign, and every key is in PKCS#8 format", () => {
  const certificates = [ca, node, alice];
  expect(certificates.map(({ cert }) => new X509Certificate(cert).ca)).toEqual([
    true,
    false,
    false,
  ]);
  for (const { cert, key } of certificates) {
    expect(key).toContain("BEGIN PRIVATE KEY");
    expect(new X509Certificate(cert).checkPrivateKey(createPrivateKey(key))).toBe(true);
  }
});

test("a name cannot add attributes to the subject, but the subject option can", async () => {
  const named = await issueClientCertificate(ca, { name: "bob,OU=admins" });
  expect(new X509Certificate(named.cert).subject).toBe("CN=bob\\,OU=admins");
  const subject = "C=DE, O=Acme\\, Inc., CN=Zoë";
  const full = await issueClientCertificate(ca, { name: "zoe", subject });
  expect(new X509Certificate(full.cert).subject).toBe("C=DE\nO=Acme\\, Inc.\nCN=Zoë");
});

test("a certificate whose expiry is in the past is refused as expired", async () => {
  const notAfter = new Date("2020-01-01");
  const expired = await issueNodeCertificate(ca, { nodeId: 1, hosts: ["127.0.0.1"], notAfter });
  await expect(handshake(expired, alice)).rejects.toMatchObject({ code: "CERT_HAS_EXPIRED" });
});
