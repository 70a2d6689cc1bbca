import { expect, test } from "vitest";
import { findAclMistake } from "../src/acls/index.ts";
import type { Acl } from "../src/index.ts";

const acl = {
  resourceType: "group",
  resourceName: "hr",
  patternType: "literal",
  principal: "User:intern",
  host: "*",
} as const;

test.each<[Partial<Acl>, string]>([
  [{ resourceName: "hr-*" }, "make the ACL prefixed"],
  [{ resourceName: "hr-*", patternType: "prefixed" }, "omit the *"],
  [{ resourceName: "*", patternType: "prefixed" }, "use the literal name *"],
  [{ resourceType: "topic", resourceName: "*.private" }, "is no wildcard"],
  [{ resourceName: "*-prod" }, "is no wildcard"],
  [{ resourceName: "hr-*-prod" }, "is no wildcard"],
  [{ principal: "user:intern" }, '"User:"'],
  [{ resourceName: "hr " }, "space"],
  [{ resourceName: "* " }, "space"],
  [{ resourceType: "transactionalId", resourceName: "\thr" }, "space"],
  [{ principal: "User:intern-*" }, "is no wildcard"],
  [{ principal: "User:*-prod" }, "is no wildcard"],
  [{ principal: "User:intern-*-eu" }, "is no wildcard"],
  [{ principal: "User: intern" }, "space"],
  [{ principal: "User:intern\n" }, "space"],
  [{ principal: " User:intern" }, "space"],
  [{ host: "laptop.example.com" }, "matches no client"],
  [{ host: "10.0.0.*" }, "matches no client"],
  [{ host: "10.0.0.256" }, "matches no client"],
  [{ host: "10.0.0.1:9092" }, "matches no client"],
  [{ host: "10.0.0.0/33" }, "matches no client"],
  [{ host: "10.0.0.1 " }, "matches no client"],
])("an ACL with %j is a mistake", (fields, message) => {
  expect(findAclMistake({ ...acl, ...fields })).toContain(message);
});

test.each<Partial<Acl>>([
  { resourceName: "*", principal: "User:*" },
  { resourceName: "hr-", patternType: "prefixed" },
  { resourceName: "human resources" },
  { resourceName: "a*b" },
  { principal: "User:CN=*.example.com, O=Acme" },
  { host: "10.0.0.0/8" },
  { host: "2001:db8::/32" },
  { host: "::1" },
])("an ACL with %j is no mistake", (fields) => {
  expect(findAclMistake({ ...acl, ...fields })).toBeNull();
});
