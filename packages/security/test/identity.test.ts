import { expect, test } from "vitest";
import { plaintextIdentity, principalOf, type SaslLogin, type SaslSession } from "../src/index.ts";

const certificate = { principal: "User:CN=alice", node: null };

function sessionWith(login: SaslLogin | null): SaslSession {
  return { login } as SaslSession;
}

test("a connection without a certificate or SASL is anonymous", () => {
  expect(principalOf(plaintextIdentity)).toBe("User:ANONYMOUS");
});

test("a trusted certificate gives the principal on a listener without SASL", () => {
  expect(principalOf({ isEncrypted: true, certificate, sasl: null })).toBe("User:CN=alice");
});

test("a certificate does not replace the login on a SASL listener", () => {
  expect(principalOf({ isEncrypted: true, certificate, sasl: sessionWith(null) })).toBeNull();
  const sasl = sessionWith({ principal: "User:bob", isNode: false });
  expect(principalOf({ isEncrypted: true, certificate, sasl })).toBe("User:bob");
});
