import { createPrivateKey } from "node:crypto";
import { mkdtempSync, readFileSync, truncateSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { textBytesMax } from "@sordini/platform/text";
import { afterAll, describe, expect, test } from "vitest";
import { createCa, issueClientCertificate } from "../../src/certificates/index.ts";
import { certificatesOf, readKeyMaterial, subjectOf } from "../../src/tls/index.ts";
import { fixture, settingsOf } from "./fixtures.ts";

const ca = await createCa();
const alice = await issueClientCertificate(ca, { name: "alice" });
const bob = await issueClientCertificate(ca, { name: "bob" });
const directory = mkdtempSync(join(tmpdir(), "sordini-stores-"));
afterAll(() => rmSync(directory, { recursive: true }));

function file(name: string, contents: string | Buffer): string {
  writeFileSync(join(directory, name), contents);
  return join(directory, name);
}

function read(values: Record<string, string>) {
  return readKeyMaterial(settingsOf(values));
}

function subjectsOf(pem: string | undefined): string[] {
  return certificatesOf(pem).map(subjectOf);
}

function encrypted(type: "pkcs8" | "sec1"): string {
  const options = { format: "pem", type, cipher: "aes-256-cbc", passphrase: "key-secret" } as const;
  return createPrivateKey(alice.key).export(options);
}

describe("formats", () => {
  test.each([
    "keytool-rsa.jks",
    "keytool-ec.jks",
    "keytool-rsa.p12",
    "keytool-ec.p12",
    "openssl-rsa.p12",
    "openssl-ec.p12",
  ])("reads the key and the ordered chain of %s, whatever its declared type", async (name) => {
    const { key = "", cert } = await read({
      "ssl.keystore.location": fixture(name),
      "ssl.keystore.type": "PEM",
      "ssl.keystore.password": "store-secret",
      "ssl.key.password": "key-secret",
    });
    const leaf = name.includes("rsa") ? "CN=rsa" : "CN=ec";
    expect(subjectsOf(cert)).toEqual([leaf, "CN=intermediate", "CN=root"]);
    const chain = certificatesOf(cert);
    expect(chain[0]?.checkPrivateKey(createPrivateKey(key))).toBe(true);
    // The certificates must survive decoding byte for byte, or their signatures break.
    for (const [index, each] of chain.entries()) {
      expect(each.verify((chain[index + 1] ?? each).publicKey)).toBe(true);
    }
  });

  test.each([
    ["trust.jks", "store-secret"],
    ["trust.jks", ""],
    ["trust.p12", "store-secret"],
  ])("reads the trust store %s with the password %j", async (name, password) => {
    const material = await read({
      "ssl.truststore.location": fixture(name),
      "ssl.truststore.password": password,
    });
    expect(subjectsOf(material.ca).sort()).toEqual(["CN=intermediate", "CN=root"]);
    expect(material.key).toBeUndefined();
  });

  test("a PEM file may be in any order, with comments and unrelated certificates", async () => {
    const path = file("mixed.pem", `# comment\n${bob.cert}${ca.cert}${alice.key}${alice.cert}`);
    const material = await read({ "ssl.keystore.location": path });
    expect(material).toEqual({ key: alice.key, cert: alice.cert + ca.cert, ca: undefined });
  });

  test("a key store may be a directory with tls.key and tls.crt", async () => {
    const settings = { "ssl.keystore.location": directory };
    file("tls.key", alice.key.trim());
    await expect(read(settings)).rejects.toThrow(`${join(directory, "tls.crt")} does not exist`);
    file("tls.crt", alice.cert);
    expect(await read(settings)).toEqual({ key: alice.key, cert: alice.cert, ca: undefined });
  });

  test.each(["pkcs8", "sec1"] as const)("decrypts a PEM key in %s format", async (type) => {
    const path = file("encrypted.pem", encrypted(type) + alice.cert);
    const { key } = await read({ "ssl.keystore.location": path, "ssl.key.password": "key-secret" });
    expect(key).toBe(alice.key);
  });

  test.each([" ", "", "\\n", "\r\n"])("inline PEM may have %j between its lines", async (space) => {
    const material = await read({
      "ssl.keystore.key": alice.key.replaceAll("\n", space),
      "ssl.keystore.certificate.chain": alice.cert.replaceAll("\n", space),
      "ssl.truststore.certificates": ca.cert.replaceAll("\n", space),
    });
    expect(material).toEqual({ ...alice, ca: ca.cert });
  });
});

describe("errors", () => {
  const keystore = (path: string, more = {}) => ({ "ssl.keystore.location": path, ...more });
  const truststore = (path: string) => ({ "ssl.truststore.location": path });
  const wrong = { "ssl.keystore.password": "wrong-secret" };
  const right = { "ssl.keystore.password": "store-secret" };
  const huge = file("huge.pem", "");
  truncateSync(huge, textBytesMax + 1);
  const halfOf = (name: string) => readFileSync(fixture(name)).subarray(0, 900);

  test.each([
    [/missing\.pem of ssl.keystore.location: it does not exist/, keystore("missing.pem")],
    [/huge\.pem is too large: the limit is 64 MiB/, keystore(huge)],
    [/huge\.pem is too large: the limit is 64 MiB/, truststore(huge)],
    [/rsa\.jks .* is wrong .* ssl.keystore.password/, keystore(fixture("keytool-rsa.jks"), wrong)],
    [/ec\.p12 .* is wrong .* ssl.keystore.password/, keystore(fixture("keytool-ec.p12"), wrong)],
    [/trust\.p12 .* missing.* ssl.truststore.password/, truststore(fixture("trust.p12"))],
    [/decrypt .*ec\.jks.* ssl.key.password/, keystore(fixture("keytool-ec.jks"), right)],
    [/decrypt .*locked.* ssl.key.password/, keystore(file("locked", encrypted("pkcs8")))],
    [/no private key in .*trust\.jks/, keystore(fixture("trust.jks"), right)],
    [/no certificate in ssl.keystore.key/, { "ssl.keystore.key": alice.key }],
    [/no certificate in .*only-key/, truststore(file("only-key", alice.key))],
    [/key in .*mismatch.* does not match/, keystore(file("mismatch", bob.key + alice.cert))],
    [/conflicts with ssl.keystore.key/, keystore("a.pem", { "ssl.keystore.key": alice.key })],
    [/Cannot parse .*: it is empty/, truststore(file("empty", ""))],
    [/Cannot parse .*: its format is unknown/, truststore(file("text", "hello"))],
    [/Cannot parse .*: it is truncated/, truststore(file("half", ca.cert + bob.cert.slice(0, 99)))],
    [/Cannot parse .*garbage/, truststore(file("garbage", ca.cert.replace(/\n.{8}/, "\n")))],
    [/Cannot parse .*half\.jks/, keystore(file("half.jks", halfOf("keytool-rsa.jks")), right)],
    [/Cannot parse .*half\.p12/, keystore(file("half.p12", halfOf("keytool-rsa.p12")), right)],
  ])("%s", async (message, values) => {
    const error = (await read(values).catch((thrown: unknown) => thrown)) as Error;
    expect(error).toMatchObject({
      name: "TlsConfigError",
      message: expect.stringMatching(message),
    });
    expect(error.message).not.toMatch(/-secret|BEGIN/);
  });
});
