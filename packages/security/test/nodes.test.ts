import { describe, expect, test } from "vitest";
import {
  type CertifiedNode,
  checkCalledNode,
  checkCallingNode,
  type ConnectionIdentity,
  defaultNodePrincipals,
  type DeclaredNode,
  plaintextIdentity,
  type SaslLogin,
  type SaslSession,
} from "../src/index.ts";

const anyNode: DeclaredNode = { role: null, nodeId: null };
const broker1: DeclaredNode = { role: "broker", nodeId: 1 };
const certifiedBroker1: CertifiedNode = { nodeId: 1, roles: ["broker"] };
const encrypted = { ...plaintextIdentity, isEncrypted: true };

function withCertificate(principal: string, node: CertifiedNode | null = null): ConnectionIdentity {
  return { ...encrypted, certificate: { principal, node } };
}

function withLogin(login: SaslLogin | null, identity = plaintextIdentity): ConnectionIdentity {
  return { ...identity, sasl: { login } as SaslSession };
}

function from(identity: ConnectionIdentity) {
  return { identity, address: "10.0.0.1:5000" };
}

function check(identity: ConnectionIdentity, declared: DeclaredNode, principals: string[] = []) {
  const policy = { principals: new Set(principals), acceptsPlaintext: false };
  return checkCallingNode(from(identity), declared, policy);
}

describe("a caller whose certificate names a node", () => {
  const identity = withCertificate("User:CN=node-1", certifiedBroker1);

  test("passes as that node", () => {
    expect(check(identity, broker1)).toBeNull();
    expect(check(identity, anyNode)).toBeNull();
  });

  test("cannot declare another id or role", () => {
    expect(check(identity, { role: "broker", nodeId: 2 })).toContain("names node 1, not node 2");
    expect(check(identity, { role: "controller", nodeId: 1 })).toContain("lacks the controller");
  });

  test("may act as an additional broker of its server, but only in the broker role", () => {
    const node = { nodeId: 1, roles: ["controller"], additionalBrokerIds: [1001] } as const;
    const server = withCertificate("User:CN=node-1", node);
    expect(check(server, { role: "broker", nodeId: 1001 })).toBeNull();
    expect(check(server, { role: "controller", nodeId: 1001 })).toContain("only as a broker");
    expect(check(server, { role: "broker", nodeId: 2001 })).toContain("not node 2001");
  });

  test("gains nothing from the later rules", () => {
    const loggedIn = withLogin({ principal: "User:node", isNode: true }, identity);
    const principals = ["User:CN=node-1", "User:node"];
    expect(check(loggedIn, { role: "broker", nodeId: 2 }, principals)).not.toBeNull();
  });

  test("must still log in on a SASL listener", () => {
    expect(check(withLogin(null, identity), broker1)).toContain("has not logged in");
  });
});

describe("any other caller", () => {
  test("passes with the nodes' secret", () => {
    expect(check(withLogin({ principal: "User:node", isNode: true }), broker1)).toBeNull();
  });

  test("passes only if its principal is listed", () => {
    const loggedIn = withLogin({ principal: "User:a", isNode: false });
    for (const identity of [withCertificate("User:a"), loggedIn]) {
      expect(check(identity, broker1, ["User:a"])).toBeNull();
      expect(check(identity, broker1, ["User:b"])).toMatch(/User:a .* sordini.node.principals/);
    }
  });

  test("has the principal of its login, not that of its certificate", () => {
    const identity = withLogin({ principal: "User:a", isNode: false }, withCertificate("User:b"));
    expect(check(identity, broker1, ["User:b"])).not.toBeNull();
  });

  test("never passes anonymously, even if User:ANONYMOUS is listed", () => {
    expect(check(encrypted, anyNode, ["User:ANONYMOUS"])).toContain("no trusted certificate");
    expect(check(plaintextIdentity, anyNode, ["User:ANONYMOUS"])).not.toBeNull();
  });
});

test("a migration admits plaintext callers, and still checks those that authenticate", () => {
  const policy = { principals: new Set<string>(), acceptsPlaintext: true };
  const client = withLogin({ principal: "User:a", isNode: false });
  expect(checkCallingNode(from(plaintextIdentity), broker1, policy)).toBeNull();
  expect(checkCallingNode(from(withCertificate("User:a")), broker1, policy)).not.toBeNull();
  expect(checkCallingNode(from(client), broker1, policy)).not.toBeNull();
});

test("a called node must be the expected one if either certificate names a node", () => {
  const [strict, lenient] = [{ mustNameNode: true }, { mustNameNode: false }];
  expect(checkCalledNode(certifiedBroker1, broker1, strict)).toBeNull();
  expect(checkCalledNode(certifiedBroker1, { ...broker1, nodeId: 2 }, lenient)).not.toBeNull();
  expect(checkCalledNode(null, broker1, strict)).toContain("names no node");
  expect(checkCalledNode(null, broker1, lenient)).toBeNull();
});

test("super users count as nodes by default only if certificates name no nodes", () => {
  const principal = "User:CN=kafka";
  const byDefault = (isCertified: boolean) =>
    defaultNodePrincipals({ principal, isCertified }, ["User:admin"]);
  expect(byDefault(false)).toEqual([principal, "User:admin"]);
  expect(byDefault(true)).toEqual([]);
});

test("the anonymous principal, which a mapping rule can give to anyone, is no default node", () => {
  const own = { principal: "User:CN=kafka", isCertified: false };
  expect(defaultNodePrincipals(own, ["User:ANONYMOUS"])).toEqual([own.principal]);
});

test.each([
  { principal: "User:" },
  { principal: "User:CN=" },
  { principal: "User:mapped", hasEmptySubject: true },
])("S29: the certificate %j is no node, even if it is listed or a super user", (fields) => {
  const identity = { ...encrypted, certificate: { ...fields, node: null } };
  expect(check(identity, broker1, [fields.principal])).toContain("commonName");
  const checkWithSuperUser = (superUser: string) =>
    checkCallingNode(from(identity), broker1, {
      principals: new Set([fields.principal]),
      acceptsPlaintext: false,
      hasClusterAction: ({ principal }) => principal === superUser,
    });
  expect(checkWithSuperUser(fields.principal)).toContain("commonName");
  expect(checkWithSuperUser("User:ANONYMOUS")).not.toBeNull();
});
