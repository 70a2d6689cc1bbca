// @peculiar/x509 needs the reflection API while it loads, so this import must come first.
import "reflect-metadata";
import { webcrypto, X509Certificate } from "node:crypto";
import { BasicConstraintsExtension, X509CertificateGenerator } from "@peculiar/x509";
import { expect, test } from "vitest";
import { dayMs, findExpiring } from "../../src/tls/expiry.ts";
import { certificationPath } from "../../src/tls/trust.ts";

const algorithm = { name: "ECDSA", namedCurve: "P-256", hash: "SHA-256" };
const nowMs = Date.UTC(2030, 0);

/** Returns a key pair, with a function that certifies it for a range of days around now. */
async function party(name: string, issuer?: { name: string; privateKey: webcrypto.CryptoKey }) {
  const keys = await webcrypto.subtle.generateKey(algorithm, true, ["sign", "verify"]);
  const until = async (lastDay: number, firstDay = -400) => {
    const certificate = await X509CertificateGenerator.create({
      subject: `CN=${name}`,
      issuer: `CN=${issuer?.name ?? name}`,
      publicKey: keys.publicKey,
      signingKey: (issuer ?? keys).privateKey,
      signingAlgorithm: algorithm,
      notBefore: new Date(nowMs + firstDay * dayMs),
      notAfter: new Date(nowMs + lastDay * dayMs),
      extensions: [new BasicConstraintsExtension(name !== "node")],
    });
    return new X509Certificate(certificate.toString("pem"));
  };
  return { name, privateKey: keys.privateKey, until };
}

const root = await party("root");
const namesake = await party("root");
const middle = await party("middle", root);
const node = await party("node", middle);

type Store = readonly Promise<X509Certificate>[];

async function expiringIn(chain: Store, trusted: Store): Promise<string[]> {
  const path = certificationPath(await Promise.all(chain), await Promise.all(trusted));
  return findExpiring(path, nowMs).map(({ subject }) => subject.replace("CN=", ""));
}

const lasting = [node.until(99), middle.until(99)];

test.each<[string, Store, Store, string[]]>([
  ["a root", lasting, [root.until(9)], ["root"]],
  ["an intermediate", [node.until(99), middle.until(9)], [root.until(99)], ["middle"]],
  ["an intermediate without a trust store", [node.until(99), middle.until(9)], [], ["middle"]],
  ["a root above a trusted intermediate", lasting, [middle.until(99), root.until(9)], ["root"]],
  ["only the CA if renewing cannot help", [node.until(9)], [middle.until(9)], ["middle"]],
  ["both if the CA lasts longer", [node.until(1)], [middle.until(9)], ["node", "middle"]],
  ["no unrelated CA", lasting, [namesake.until(-1), root.until(99)], []],
  ["no renewed CA", [...lasting, root.until(9)], [root.until(9), root.until(99)], []],
  ["a CA whose successor is not used yet", lasting, [root.until(9), namesake.until(99)], ["root"]],
])("reports %s", async (_, ...[chain, trusted, expected]) => {
  expect(await expiringIn(chain, trusted)).toEqual(expected);
});

test.each([
  { days: 1 / 24, renewed: 0.5, overdue: 0.96 },
  { days: 1, renewed: 0.94, overdue: 0.96 },
  { days: 90, renewed: 75 / 90, overdue: 82 / 90 },
  { days: 365, renewed: 334 / 365, overdue: 336 / 365 },
])("a lifetime of $days days leaves time for renewal", async ({ days, renewed, overdue }) => {
  const after = (used: number) => expiringIn([node.until((1 - used) * days, -used * days)], []);
  expect([await after(renewed), await after(overdue)]).toEqual([[], ["node"]]);
});
