import { generateKeyPairSync } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { saslMechanisms } from "@sordini/model";
import * as fc from "fast-check";
import { afterAll, expect, test } from "vitest";
import { LoginError, startLogin } from "../../src/sasl/client.ts";
import { JaasSyntaxError, parseJaasEntries, parseJaasFile } from "../../src/sasl/jaas.ts";
import { alice, createListener, plainModule, say, syncCrypto } from "./support.ts";

const directory = mkdtempSync(join(tmpdir(), "sordini-jwks-"));
afterAll(() => rmSync(directory, { recursive: true }));
const keySet = join(directory, "keys.json");
const jwk = generateKeyPairSync("ed25519").publicKey.export({ format: "jwk" });
writeFileSync(keySet, JSON.stringify({ keys: [jwk] }));

// The salting is replaced because its cost would limit the number of runs.
const crypto = { ...syncCrypto, saltPassword: () => Promise.resolve(crypto.randomBytes(32)) };
const { connect } = await createListener(
  {
    "sasl.enabled.mechanisms": saslMechanisms.join(","),
    "sasl.jaas.config": `${plainModule} username="node" password="unguessable" user_bob="";`,
    "sasl.oauthbearer.jwks.endpoint.url": pathToFileURL(keySet).href,
    "sasl.oauthbearer.expected.issuer": "provider",
    "sasl.oauthbearer.expected.audience": "kafka",
  },
  { servesNodes: true, crypto },
);

function textFrom(...fragments: string[]): fc.Arbitrary<string> {
  const fragment = fc.oneof(
    { weight: 6, arbitrary: fc.constantFrom(...fragments) },
    fc.string({ unit: "binary", maxLength: 3 }),
  );
  return fc.array(fragment, { maxLength: 12 }).map((parts) => parts.join(""));
}

const user = fc.constantFrom("alice", "bob", "node", "unknown", "");
const noise = textFrom("\0", "\x01", ",", "=", "=2C", "n,,", "n=", "r=", "p=", "AAAA", "alice");
const segment = fc
  .oneof(fc.jsonValue(), fc.record({ alg: fc.constantFrom("none", "EdDSA", "HS256", "RS256") }))
  .map((value) => Buffer.from(JSON.stringify(value)).toString("base64url"));

/** `NONCE` stands for the nonce of the server's latest reply. */
const message = fc.oneof(
  fc.uint8Array(),
  noise,
  fc.tuple(user, noise).map(([name, password]) => `\0${name}\0${password}`),
  fc.tuple(user, noise).map(([name, rest]) => `n,,n=${name},r=abc${rest}`),
  fc.base64String({ maxLength: 92 }).map((proof) => `c=biws,r=NONCE,p=${proof}`),
  fc.array(segment, { maxLength: 4 }).map((all) => `n,,\x01auth=Bearer ${all.join(".")}\x01\x01`),
);

test("no sequence of messages crashes a session or logs in without a secret", async () => {
  const opening = fc.option(user.map((name) => `n,,n=${name},r=abc`));
  const conversation = fc.tuple(fc.constantFrom(...saslMechanisms), opening, fc.array(message));
  await fc.assert(
    fc.property(conversation, async ([mechanism, first, rest]) => {
      const { session } = connect();
      session.handshake(mechanism);
      let nonce = "";
      for (const each of first !== null && mechanism.startsWith("SCRAM")
        ? [first, ...rest]
        : rest) {
        const sent = typeof each === "string" ? each.replace("NONCE", () => nonce) : each;
        nonce = /^r=([^,]+)/.exec(await say(session, sent))?.[1] ?? "";
        expect(session.login).toBeNull();
      }
      session.closed();
    }),
    { numRuns: 1_500 },
  );
});

test.each(saslMechanisms)(
  "S5: %s parses the largest messages in linear time",
  async (mechanism) => {
    const starts = ["n,,n=", "n,,n=a,r=", "c=biws,r=a", "n,,\x01auth=Bearer"];
    for (const unit of ["a", ",", ",p=A", ",a", "=2C", " ", "\x01", "\0"]) {
      for (const start of starts) {
        const { session } = connect();
        session.handshake(mechanism);
        if (start.startsWith("c=")) await say(session, "n,,n=alice,r=abc");
        // Quadratic work on a message of this size would exceed the test's timeout.
        await say(session, `${start}${unit.repeat(65_000 / unit.length)}\x01\x01`);
        expect(session.login).toBeNull();
        session.closed();
      }
    }
  },
);

test("no server completes a client's SCRAM login without the password", async () => {
  const reply = textFrom("r=NONCE", "r=NONCEx,s=AAAA,i=4096", ",s=", ",i=", "v=", "e=", "AAAA");
  await fc.assert(
    fc.property(fc.array(reply, { maxLength: 3 }), async (replies) => {
      const exchange = await startLogin({ mechanism: "scram-sha-256", ...alice }, crypto);
      const [, nonce = ""] = String(exchange.firstMessage).split(",r=");
      for (const each of replies) {
        const result = await exchange
          .step(Buffer.from(each.replace("NONCE", nonce)))
          .catch(errorOf);
        expect(result instanceof Uint8Array || result instanceof LoginError).toBe(true);
      }
    }),
    { numRuns: 500 },
  );
});

test("the JAAS parser returns or throws a syntax error", async () => {
  const symbols = ["{", "}", ";", "=", '"', "'", "\\", "//", "/*", "*/", "\n", " "];
  const text = textFrom(...symbols, "a.B required ", "KafkaServer {", 'a="b"', "};");
  await fc.assert(
    fc.property(text, fc.constantFrom(parseJaasEntries, parseJaasFile), (each, parse) => {
      try {
        parse(each);
      } catch (error) {
        if (!(error instanceof JaasSyntaxError)) throw error;
      }
    }),
    { numRuns: 3_000 },
  );
});

function errorOf(error: unknown): unknown {
  return error;
}
