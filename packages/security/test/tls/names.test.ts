import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { createCa, issueNodeCertificate } from "../../src/certificates/index.ts";
import {
  certifiedNodeOf,
  principalMapperOf,
  protocolOptionsOf,
  subjectOf,
} from "../../src/tls/index.ts";
import { fixture, settingsOf } from "./fixtures.ts";

describe("subjectOf", () => {
  const lines = readFileSync(fixture("subjects.txt"), "utf8").matchAll(/^(\S+) \[(.*)\]$/gm);
  const cases = [...lines].map(([, der = "", name]) => ({ der, name }));

  test.each(cases)("agrees with Java on $name", ({ der, name }) => {
    expect(subjectOf(new X509Certificate(Buffer.from(der, "base64")))).toBe(name);
  });
});

describe("certifiedNodeOf", () => {
  test("reads the id and the roles", async () => {
    const options = { nodeId: 7, roles: ["controller"], hosts: ["a", "::1"] } as const;
    const { cert } = await issueNodeCertificate(await createCa(), options);
    expect(certifiedNodeOf(new X509Certificate(cert))).toEqual({
      nodeId: 7,
      roles: ["controller"],
    });
  });

  test.each([
    "a, URI:urn:sordini:broker:1",
    "a, URI:urn:sordini:broker:1, DNS:b",
    'a", URI:urn:sordini:broker:1, DNS:"b',
    "urn:sordini:broker:1",
  ])("the DNS name %j names no node", async (host) => {
    const options = { nodeId: 1, roles: [], hosts: [host] };
    const { cert } = await issueNodeCertificate(await createCa(), options);
    expect(certifiedNodeOf(new X509Certificate(cert))).toBeNull();
  });

  test.each([
    "URI:urn:sordini:broker:1, URI:urn:sordini:controller:2",
    "URI:urn:sordini:broker:01",
    "URI:urn:sordini:admin:1",
    undefined,
  ])("%s names no node", (subjectAltName) => {
    expect(certifiedNodeOf({ subjectAltName } as X509Certificate)).toBeNull();
  });
});

describe("ssl.principal.mapping.rules", () => {
  const mapperOf = (rules: string) =>
    principalMapperOf(settingsOf({ "ssl.principal.mapping.rules": rules }));
  const several = `RULE:^CN=(.*?),OU=Services.*$/$1/L,
    RULE:^CN=(.*?),OU=(.*?),O=.*$/$1@$2/U , RULE:^.*[Cc][Nn]=([a-z]*).*$/$1/,DEFAULT`;

  test.each([
    ["", "CN=a,O=b", "CN=a,O=b"],
    [several, "CN=Billing,OU=Services,O=Acme", "billing"],
    [several, "CN=ann,OU=ops,O=Acme", "ANN@OPS"],
    [several, "UID=1,CN=ann", "ann"],
    [several, "O=Acme", "O=Acme"],
    ["RULE:CN=(a)/$1/", "CN=ab", null],
    ["RULE:^CN=(\\w+)\\/(\\w+),.*$/$2\\/$1/", "CN=a/b,O=c", "b/a"],
    ["RULE:^CN=(?<user>\\w+)$/${user}\\$1/", "CN=a", "a$1"],
    ["RULE:^CN=(a)(b)?$/$12-$2-$3-$0/", "CN=a", "a2--$3-CN=a"],
    ["RULE:^CN=(.*)$/$1/", "CN=$1\\,", "$1\\,"],
    // Java also replaces the empty match at the end.
    ["RULE:.*/x/", "CN=a", "xx"],
  ])("%j maps %j to %j", async (rules, subject, name) => {
    expect((await mapperOf(rules))(subject)).toBe(name);
  });

  test("a pattern that backtracks exponentially in Java returns at once", async () => {
    expect((await mapperOf("RULE:^CN=(a+)+$/$1/"))(`CN=${"a".repeat(200)}b`)).toBeNull();
  });

  test.each(["default", "RULE:a/b", "RULE:a/b/X", "RULE:(/b/", "RULE:(?=a)/b/", "RULE:a/${b}/"])(
    "%j is refused",
    async (rules) => {
      await expect(mapperOf(rules)).rejects.toThrow("ssl.principal.mapping.rules is invalid");
    },
  );
});

describe("versions and cipher suites", () => {
  const optionsOf = (protocols: string, suites = "") =>
    protocolOptionsOf(
      settingsOf({ "ssl.enabled.protocols": protocols, "ssl.cipher.suites": suites }),
    );

  test.each([
    ["TLS_AES_256_GCM_SHA384", "TLS_AES_256_GCM_SHA384", "TLSv1.3"],
    ["TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA256", "ECDHE-RSA-AES128-SHA256", "TLSv1.2"],
    ["TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256", "ECDHE-ECDSA-CHACHA20-POLY1305", "TLSv1.2"],
    ["TLS_RSA_WITH_AES_256_GCM_SHA384", "AES256-GCM-SHA384", "TLSv1.2"],
  ])("%s is %s, and enables only %s", (suite, ciphers, version) => {
    expect(optionsOf("", suite)).toEqual({ ciphers, minVersion: version, maxVersion: version });
  });

  test("old versions are never enabled", () => {
    expect(optionsOf("TLSv1.2, TLSv1.1,TLSv1")).toMatchObject({ minVersion: "TLSv1.2" });
    expect(() => optionsOf("TLSv1.1")).toThrow("enables no usable TLS version");
  });

  test("an unknown suite is skipped, unless no other remains", () => {
    expect(optionsOf("", "SSL_RSA_WITH_RC4_128_MD5,TLS_AES_128_GCM_SHA256").ciphers).toBe(
      "TLS_AES_128_GCM_SHA256",
    );
    expect(() => optionsOf("", "SSL_RSA_WITH_RC4_128_MD5")).toThrow("no supported cipher suite");
  });
});
