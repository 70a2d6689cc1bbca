import type { Acl, MetadataRecord } from "@sordini/metadata";
import { describe, expect, test } from "vitest";
import {
  checkDenied,
  checkLogin,
  checkServed,
  checkStillLoggedIn,
  checkUsage,
} from "../../src/checkers/security/access-rules.ts";
import { SecurityHistory } from "../../src/checkers/security/security-history.ts";
import { emptyState, stateAfter } from "../../src/checkers/security/security-state.ts";
import { aclOf, credentialOf, mechanism } from "../../src/workload/security/accounts.ts";

const access = {
  principal: "User:ann",
  operation: "read",
  resourceType: "topic",
  resourceName: "orders-eu",
} as const;
const allow = aclOf({ ...access, permission: "allow", resourceName: "orders-" });
const deny = aclOf({ ...access, permission: "deny" });
const created = (acl: Acl): MetadataRecord => ({ kind: "aclCreated", v: 1, acl });
const allowing = stateAfter(emptyState, [created(allow)]);
const denying = stateAfter(allowing, [created(deny)]);

const credential = credentialOf("ann", "usual");
const userSet: MetadataRecord = {
  kind: "scramCredentialSet",
  v: 1,
  ...credential,
  user: "ann",
  mechanism,
  credentialId: 1,
};
const userRemoved: MetadataRecord = {
  kind: "scramCredentialRemoved",
  v: 1,
  user: "ann",
  mechanism,
};
const withUser = stateAfter(emptyState, [userSet]);

describe("the access rules", () => {
  test("accept either outcome if the ACLs changed during the request", () => {
    expect(() => checkServed([allowing, denying], access)).not.toThrow();
    expect(() => checkDenied([allowing, denying], access)).not.toThrow();
  });

  test("report an access that no state allows, and a denial that no state justifies", () => {
    expect(() => checkServed([emptyState, denying], access)).toThrow("I51");
    expect(() => checkServed([], access)).toThrow("I51");
    expect(() => checkDenied([allowing], access)).toThrow("I52");
  });

  test("let only an allow ACL imply the describe operation", () => {
    expect(() => checkServed([denying], { ...access, operation: "describe" })).not.toThrow();
  });

  test("report a wrong outcome of a login, and a connection that outlives its user", () => {
    const login = { user: "ann", storedKey: credential.storedKey };
    expect(() => checkLogin([emptyState], { ...login, isAccepted: true })).toThrow("I54");
    expect(() => checkLogin([withUser], { ...login, isAccepted: false })).toThrow("I54");
    expect(() => checkStillLoggedIn([withUser, emptyState, withUser], "ann")).toThrow("I54");
  });

  test("allow a quota and its burst, and anything while the quota is removed", () => {
    const limited = { ...emptyState, quotas: new Map([["ann", 1_000]]) };
    const usage = { user: "ann", durationMs: 2_000 };
    expect(() => checkUsage([limited], { ...usage, bytes: 3_000 })).not.toThrow();
    expect(() => checkUsage([limited], { ...usage, bytes: 3_100 })).toThrow("I56");
    expect(() => checkUsage([limited, emptyState], { ...usage, bytes: 9_000 })).not.toThrow();
  });
});

describe("the security history", () => {
  test("returns the states that a broker has had between two offsets", () => {
    const history = new SecurityHistory("first");
    for (const acl of [allow, deny]) history.expect({ kind: "create", acls: [acl] });
    for (const records of [[created(allow)], [], [created(deny)]]) history.add(records);
    expect(history.statesIn({ from: 2, to: 3 })).toEqual([allowing]);
    expect(history.statesIn({ from: 1, to: 4 })).toEqual([emptyState, allowing, denying]);
  });

  test("reports an entry that has only part of a batch", () => {
    const history = new SecurityHistory("first");
    history.expect({ kind: "create", acls: [allow, deny] });
    expect(() => history.add([created(allow)])).toThrow("I53");
  });

  test("reports an initial user that returns", () => {
    const history = new SecurityHistory("ann");
    history.add([userSet]);
    history.add([userRemoved]);
    expect(() => history.add([userSet])).toThrow("I55");
  });
});
