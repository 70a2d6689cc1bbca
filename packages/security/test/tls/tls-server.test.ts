import { once } from "node:events";
import { duplexPair } from "node:stream";
import { connect } from "node:tls";
import type { Timers } from "@sordini/base";
import { expect, test } from "vitest";
import { createCa, issueNodeCertificate } from "../../src/certificates/index.ts";
import { certificatesOf, readKeyMaterial, TlsServer } from "../../src/tls/index.ts";
import { fixture, settingsOf } from "./fixtures.ts";

// The server's tests cover TlsServer on real sockets. These need a chain with an intermediate CA.

const otherCa = await createCa();
const node = await issueNodeCertificate(otherCa, { nodeId: 1, hosts: ["localhost"] });
const client = await readKeyMaterial(
  settingsOf({
    "ssl.keystore.location": fixture("openssl-ec.p12"),
    "ssl.keystore.password": "store-secret",
  }),
);
const [leaf = "", intermediate = "", root = ""] = certificatesOf(client.cert).map(String);

/** Connects the client. `trust` replaces the CAs, and returns why the client was disconnected. */
async function connectWith(trusted: string) {
  let ca = trusted;
  let onChanged = (): void => undefined;
  const due: (() => void)[] = [];
  const timers: Timers = {
    soon: (callback) => void due.push(callback),
    after: (delayMs, callback) => {
      if (delayMs === 0) due.push(callback);
      return { cancel: () => undefined };
    },
  };
  const server = await TlsServer.create({
    keyStore: {
      current: () => ({ ...node, ca }),
      onChanged: (listener) => {
        onChanged = listener;
        return () => undefined;
      },
    },
    settings: settingsOf({}),
    clientAuth: "required",
    servesPeers: false,
    usesSasl: false,
    clock: { wallMs: Date.now, monotonicMs: () => 0 },
    timers,
  });
  const [near, far] = duplexPair();
  const reasons: string[] = [];
  const accepted = server.accept(far, ({ reason }) => reasons.push(reason));
  const options = { key: client.key, cert: leaf + intermediate, ca: otherCa.cert };
  await once(connect({ socket: near, ...options }), "secureConnect");
  const trust = (next: string): string[] => {
    ca = next;
    onChanged();
    while (due.length > 0) due.shift()?.();
    return reasons;
  };
  return { outcome: await accepted, trust };
}

test.each([
  ["the root", root],
  ["only the intermediate CA", intermediate],
  ["only the client's own certificate", leaf],
])("a client is accepted if the trust store has %s", async (_, trusted) => {
  const { outcome, trust } = await connectWith(trusted);
  expect(outcome).toMatchObject({ kind: "secure", certificate: { principal: "User:CN=ec" } });
  expect(trust(otherCa.cert + trusted)).toEqual([]);
  expect(trust(otherCa.cert)).toEqual(["its CA is no longer trusted"]);
});

test("a CA with the same name but another key does not keep a connection open", async () => {
  const { trust } = await connectWith(root);
  const impostor = await createCa({ subject: "CN=root" });
  expect(trust(impostor.cert)).toEqual(["its CA is no longer trusted"]);
});
