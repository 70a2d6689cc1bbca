import { TLSSocket } from "node:tls";
import { identify } from "@sordini/peers";
import {
  type CertificateAndKey,
  createCa,
  issueNodeCertificate,
} from "@sordini/security/certificates";
import { certificatesOf } from "@sordini/security/tls";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { openNodeSecurity } from "../../src/node-security/node-security.ts";
import { ca, node, TlsListener } from "../connections/tls-listener.ts";
import { bareCertificate } from "./bare-certificates.ts";

const own = { nodeId: 1, hosts: ["127.0.0.1"] };
const past = new Date(Date.now() - 60_000);
const newCa = await createCa();
const renewed = await issueNodeCertificate(newCa, own);
const expired = await issueNodeCertificate(ca, { ...own, notAfter: past });
const polling = { interval: 5, timeout: 10_000 };

async function startNode(first: CertificateAndKey = node, settings = {}) {
  const listener = new TlsListener();
  const install = async ({ key, cert }: CertificateAndKey, trusted: string) => {
    await listener.write("node.pem", key + cert);
    await listener.write("ca.pem", trusted);
  };
  await install(first, ca.cert);
  const tls = await listener.open(settings);
  await openNodeSecurity(listener.configOf(settings), tls, { warn: () => undefined });
  const current = () => tls.keyStoreOf("CLIENT")?.current();
  const warnings = () => tls.warnings().join();
  return {
    warnings,
    async applies(certificate: CertificateAndKey, trusted: string) {
      await install(certificate, trusted);
      await expect.poll(current, polling).toEqual({ ...certificate, ca: trusted });
      await expect.poll(warnings, polling).toBe("");
    },
    async refuses(certificate: CertificateAndKey, trusted: string, reason: string) {
      await install(certificate, trusted);
      await expect.poll(warnings, polling).toContain(reason);
      expect(current()?.key).toBe(first.key || undefined);
      expect(current()?.ca).toBe(ca.cert);
    },
  };
}

describe("a reload", () => {
  test.each([
    ["key store", renewed, ca.cert],
    ["trust store", node, newCa.cert],
    ["pair of stores", renewed, newCa.cert],
  ])("refuses the %s of another CA", async (_, certificate, trusted) => {
    const running = await startNode();
    await running.refuses(certificate, trusted, "does not vouch");
    await running.applies(node, ca.cert);
  });

  test("refuses a certificate for another node, role or host", async () => {
    const running = await startNode();
    for (const [change, reason] of [
      [{ nodeId: 2 }, "names node 2"],
      [{ roles: ["controller"] }, "lacks the broker role"],
      [{ roles: [] }, "names no node"],
      [{ hosts: ["elsewhere"] }, "advertised host"],
    ] as const) {
      await running.refuses(await issueNodeCertificate(ca, { ...own, ...change }), ca.cert, reason);
    }
  });

  test("refuses a certificate that no longer identifies a listed node", async () => {
    const subject = "CN=a";
    const listed = { "sordini.node.principals": `User:${subject}` };
    const running = await startNode(await bareCertificate(ca, { subject }), listed);
    const serverOnly = await bareCertificate(ca, { subject, usage: "serverAuth" });
    await running.refuses(serverOnly, ca.cert, "clientAuth");
    await running.refuses(
      await bareCertificate(ca, { subject: "CN=b" }),
      ca.cert,
      "CN=b is not in",
    );
  });

  test("keeps a CA on a node without a key store", async () => {
    const none = { key: "", cert: "" };
    const running = await startNode(none, { "ssl.keystore.location": "" });
    await running.refuses(none, newCa.cert, "none of the current CAs");
  });

  const steps = [
    [node, ca.cert + newCa.cert],
    [renewed, ca.cert + newCa.cert],
    [renewed, newCa.cert],
  ] as const;
  test.each([
    ["in three steps", steps],
    ["if the first two steps arrive together", [steps[1], steps[2]]],
    ["if the last two steps arrive together", [steps[0], steps[2]]],
  ])("replaces the CA %s", async (_, chosen) => {
    const running = await startNode();
    for (const [certificate, trusted] of chosen) await running.applies(certificate, trusted);
  });

  test("S23: replaces an expired certificate and its CA at once", async () => {
    const running = await startNode(expired);
    expect(running.warnings()).toContain("expired at");
    await running.applies(renewed, newCa.cert);
  });
});

test("a strict node does not start with an expired certificate", async () => {
  const strict = { "sordini.node.authentication": "strict" };
  await expect(startNode(expired, strict)).rejects.toThrow("expired at");
});

test("without a trust store, a listener starts and trusts no private CA", async () => {
  const listener = new TlsListener();
  const tls = await listener.open({ "ssl.client.auth": "required", "ssl.truststore.location": "" });
  expect(tls.warnings().join()).toContain("needs a trust store");
  expect(await listener.principalOf(node)).toBeNull();
});

test("the public CAs never replace a trust store that is named in Java's options", async () => {
  vi.stubEnv("KAFKA_OPTS", "-Djavax.net.ssl.trustStore=private.jks");
  onTestFinished(() => void vi.unstubAllEnvs());
  const settings = { "ssl.client.auth": "required", "ssl.truststore.location": "" };
  await expect(new TlsListener().open(settings)).rejects.toThrow("Set ssl.truststore.location");
});

describe("a certificate with the subject of its CA", async () => {
  const subject = certificatesOf(ca.cert)[0]?.subject;
  const forger = await createCa({ subject });
  const forged = await bareCertificate(forger);
  const invalid = [
    forged,
    { ...forged, cert: forged.cert + forger.cert },
    await bareCertificate(ca, { notAfter: past }),
    await bareCertificate(ca, { usage: "codeSigning" }),
    await bareCertificate(ca, { hash: "SHA-1" }),
  ];

  test("identifies a client only if it is valid", async () => {
    const listener = new TlsListener();
    await listener.open({ "ssl.client.auth": "required" });
    const { key, cert } = await bareCertificate(ca);
    expect(await listener.principalOf({ key, cert })).toBe(`User:${subject}`);
    expect(await listener.principalOf({ key, cert: cert + ca.cert })).toBe(`User:${subject}`);
    for (const each of invalid) expect(await listener.principalOf(each)).toBeNull();
  });

  test("does not identify a server if it is invalid, or for another host", async () => {
    const connectTo = async ({ key, cert }: CertificateAndKey, servername?: string) => {
      const listener = new TlsListener();
      await listener.write("node.pem", key + cert);
      await listener.open();
      const security = { tls: { ca: ca.cert, servername } };
      return identify({ host: "127.0.0.1", port: listener.port }, 10_000, { security });
    };
    for (const each of invalid) await expect(connectTo(each)).rejects.toThrow(/trusted|expired/);
    await expect(connectTo(await bareCertificate(ca), "other")).rejects.toThrow("not for other");
  });
});

test("a listener does not start on a runtime that trusts every client", async () => {
  const spy = vi
    .spyOn(TLSSocket.prototype, "disableRenegotiation")
    .mockImplementation(function (this: { ssl: object }) {
      Object.assign(this.ssl, { verifyError: () => null });
    });
  onTestFinished(() => spy.mockRestore());
  const opened = new TlsListener().open({ "ssl.client.auth": "required" });
  await expect(opened).rejects.toThrow("did not refuse an untrusted one");
});
