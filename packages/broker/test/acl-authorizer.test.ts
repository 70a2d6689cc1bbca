import type { AuditEvent } from "@sordini/model";
import {
  type Acl,
  clusterResource,
  emptyImage,
  groupResource,
  replayAll,
  topicResource,
} from "@sordini/metadata";
import { describe, expect, test } from "vitest";
import { AclAuthorizer } from "../src/requests/acl-authorizer.ts";

const alice = { address: "10.0.0.1:5000", listener: "SSL", clientId: "", principal: "User:alice" };
const orders = topicResource("orders");
const read = { operation: "read", resource: orders, isRequired: true } as const;
const aliceReads: Acl = {
  resourceType: "topic",
  resourceName: "orders",
  patternType: "literal",
  principal: "User:alice",
  host: "10.0.0.1",
  operation: "read",
  permission: "allow",
};

function authorizerWith({ isAuditOnly = false, allowsEveryoneIfNoAclFound = false } = {}) {
  const events: AuditEvent[] = [];
  const image = replayAll(emptyImage, [
    { kind: "topic", v: 1, topicId: "A".repeat(22), name: "orders", internal: false },
    { kind: "aclCreated", v: 1, acl: aliceReads },
  ]);
  const view = { image, isCaughtUp: true };
  const settings = { superUsers: new Set(["User:root"]), allowsEveryoneIfNoAclFound, isAuditOnly };
  const audit = { record: (event: AuditEvent) => void events.push(event) };
  return { authorizer: new AclAuthorizer({ view, settings, audit }), view, events };
}

test.each([
  ["::ffff:10.0.0.1:5000", true],
  ["[::ffff:10.0.0.1]:5000", true],
  ["10.0.0.2:5000", false],
  ["unknown", false],
])("S17: an ACL for 10.0.0.1 applies to a connection from %s: %s", (address, isAllowed) => {
  expect(authorizerWith().authorizer.authorize({ ...alice, address }, read)).toBe(isAllowed);
});

test("a cached permission covers nothing else, and ends when the ACLs change", () => {
  const { authorizer, view } = authorizerWith();
  expect(authorizer.authorize(alice, read)).toBe(true);
  expect(authorizer.authorize(alice, { ...read, operation: "write" })).toBe(false);
  expect(authorizer.authorize(alice, { ...read, resource: groupResource("orders") })).toBe(false);
  expect(authorizer.authorize({ ...alice, principal: "User:bob" }, read)).toBe(false);
  view.image = replayAll(view.image, [{ kind: "aclDeleted", v: 1, acl: aliceReads }]);
  expect(authorizer.authorize(alice, read)).toBe(false);
});

test("S16: only super users are allowed before the ACLs are loaded", () => {
  const { authorizer, view, events } = authorizerWith({ allowsEveryoneIfNoAclFound: true });
  view.isCaughtUp = false;
  expect(authorizer.authorize(alice, read)).toBe(false);
  expect(authorizer.authorize(alice, { ...read, resource: topicResource("open") })).toBe(false);
  expect(authorizer.authorizeAny(alice, "write", "topic")).toBe(false);
  expect(authorizer.authorize({ ...alice, principal: "User:root" }, read)).toBe(true);
  expect(events).toEqual([]);
});

test("S21: a denial is recorded with its rule, unless it only filters a list", () => {
  const { authorizer, events } = authorizerWith();
  const resource = groupResource("billing");
  expect(authorizer.authorize(alice, read)).toBe(true);
  expect(authorizer.authorize(alice, { ...read, resource, isRequired: false })).toBe(false);
  expect(events).toEqual([]);
  expect(authorizer.authorize(alice, { ...read, resource })).toBe(false);
  expect(events).toEqual([
    {
      type: "authorization",
      result: "denied",
      principal: "User:alice",
      address: "10.0.0.1:5000",
      listener: "SSL",
      operation: "read",
      resource: "group:billing",
      rule: "no ACL allows it",
    },
  ]);
});

describe("in audit-only mode", () => {
  test("a request is allowed, and recorded if the ACLs would deny it", () => {
    const { authorizer, events } = authorizerWith({ isAuditOnly: true });
    expect(authorizer.authorize(alice, read)).toBe(true);
    expect(authorizer.authorize(alice, { ...read, operation: "write" })).toBe(true);
    expect(events).toMatchObject([{ result: "wouldDeny", operation: "write" }]);
  });

  test("a list stays complete, and is recorded once for each connection", () => {
    const { authorizer, events } = authorizerWith({ isAuditOnly: true });
    for (const name of ["orders", "a", "b"]) {
      const resource = topicResource(name);
      const action = { operation: "describe", resource, isRequired: false } as const;
      expect(authorizer.authorize(alice, action)).toBe(true);
    }
    expect(events).toMatchObject([{ result: "wouldDeny", resource: "topic:*" }]);
  });

  test("an optional permission on the cluster does not hide the narrower check", () => {
    const { authorizer, events } = authorizerWith({ isAuditOnly: true });
    const action = { operation: "create", resource: clusterResource, isRequired: false } as const;
    expect(authorizer.authorize(alice, action)).toBe(false);
    expect(events).toEqual([]);
  });
});

test("a wildcard alone does not reveal the scheduled records of all topics", () => {
  const { authorizer, view } = authorizerWith();
  const action = { ...read, resource: topicResource("__scheduled_records") };
  const allow = (acl: Partial<Acl>) => {
    view.image = replayAll(view.image, [
      { kind: "aclCreated", v: 1, acl: { ...aliceReads, ...acl } },
    ]);
  };
  allow({ resourceName: "*" });
  expect(authorizer.authorize(alice, action)).toBe(false);
  allow({ resourceType: "cluster", resourceName: clusterResource.name, operation: "alter" });
  expect(authorizer.authorize(alice, action)).toBe(true);
});
