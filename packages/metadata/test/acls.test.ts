import { assert, type Failure, isFailure, Prng } from "@sordini/base";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { aclOperations, aclResourceTypes } from "@sordini/model";
import {
  type Access,
  type Acl,
  aclFieldLengthMax,
  type AclFilter,
  type AclPolicy,
  allowsAnyResource,
  anyAddress,
  decideAccess,
  decodeRecords,
  emptyImage,
  encodeRecords,
  findAcls,
  formatRule,
  type Image,
  imageToRecords,
  parseAddress,
  plan,
  type Plan,
  replayAll,
  type RequestedAcl,
} from "../src/index.ts";

const context = { rng: new Prng(1), staticConfigs: new Map<string, string>() };
const closed: AclPolicy = { superUsers: new Set(["User:root"]), allowsEveryoneIfNoAclFound: false };
const open: AclPolicy = { ...closed, allowsEveryoneIfNoAclFound: true };

const aliceReads: Acl = {
  resourceType: "topic",
  resourceName: "orders",
  patternType: "literal",
  principal: "User:alice",
  host: "*",
  operation: "read",
  permission: "allow",
};
const everything: AclFilter = {
  resourceType: "any",
  resourceName: null,
  patternType: "any",
  principal: null,
  host: null,
  operation: "any",
  permission: "any",
};

const acl = (fields: Partial<Acl>): Acl => ({ ...aliceReads, ...fields });
const planCreate = (acls: readonly RequestedAcl[], image = emptyImage) =>
  plan(image, { kind: "createAcls", acls }, context);
const planDelete = (image: Image, filters: readonly AclFilter[]) =>
  plan(image, { kind: "deleteAcls", filters }, context);

function imageAfter(planned: Plan<unknown> | Failure): Image {
  assert(!isFailure(planned), "the command succeeds");
  return planned.image;
}

const imageWith = (...acls: readonly Acl[]) => imageAfter(planCreate(acls));
const fromSnapshot = (image: Image) =>
  replayAll(emptyImage, decodeRecords(encodeRecords(imageToRecords(image))));

function decide(image: Image, access: Partial<Access> = {}, policy = closed) {
  return decideAccess(image.acls, policy, { ...aliceReads, address: anyAddress, ...access });
}

describe("decisions", () => {
  test("name the ACL or setting that decides", () => {
    const denial = acl({ principal: "User:*", resourceName: "*", permission: "deny" });
    const ruleOf = (...args: Parameters<typeof decide>) => formatRule(decide(...args));
    expect(ruleOf(imageWith(aliceReads))).toBe("allow User:alice to read topic:orders from host *");
    expect(ruleOf(imageWith(aliceReads, denial))).toBe("deny User:* to read topic:* from host *");
    expect(ruleOf(imageWith(denial), { principal: "User:root" })).toBe("super.users");
    expect(ruleOf(emptyImage)).toBe("no ACL allows it");
    expect(ruleOf(emptyImage, {}, open)).toBe("allow.everyone.if.no.acl.found");
  });

  test("only an allow ACL implies another operation", () => {
    const describing = { operation: "describe" } as const;
    const denial = acl({ operation: "write", permission: "deny" });
    expect(decide(imageWith(aliceReads, denial), describing).isAllowed).toBe(true);
    const configs = { operation: "describeConfigs" } as const;
    expect(decide(imageWith(acl(describing)), configs).isAllowed).toBe(false);
    expect(decide(imageWith(acl({ operation: "alterConfigs" })), configs).isAllowed).toBe(true);
  });

  test("S13: removing one of three ACLs keeps the DENY, also from a snapshot", () => {
    const denial = acl({ permission: "deny" });
    const others = [acl({ principal: "User:*" }), acl({ operation: "write" })];
    for (const removed of others) {
      const image = imageAfter(planDelete(imageWith(denial, ...others), [removed]));
      for (const each of [image, fromSnapshot(image)]) {
        expect(each.acls.size).toBe(2);
        expect(decide(each)).toEqual({ isAllowed: false, reason: "acl", acl: denial });
      }
    }
  });

  test.each(["a", "ab", "abc"])("S14: the prefix %s applies next to the others", (denied) => {
    const prefixes = ["a", "aa", "ab", "abb", "abc", "abcde", "b"].map((resourceName) =>
      acl({ resourceName, patternType: "prefixed" }),
    );
    const denial = acl({ resourceName: denied, patternType: "prefixed", permission: "deny" });
    const decision = decide(imageWith(...prefixes, denial), { resourceName: "abcd" });
    expect(decision).toEqual({ isAllowed: false, reason: "acl", acl: denial });
  });

  test.each<Partial<Acl>>([
    {},
    { resourceName: "*" },
    { resourceName: "o", patternType: "prefixed" },
  ])("S15: allow.everyone.if.no.acl.found ends with another principal's ACL on %o", (pattern) => {
    const bobWrites = acl({ ...pattern, principal: "User:bob", operation: "write" });
    const image = imageWith(bobWrites);
    expect(decide(image, {}, open).isAllowed).toBe(false);
    expect(decide(image, { resourceType: "group" }, open).isAllowed).toBe(true);
    expect(decide(imageAfter(planDelete(image, [bobWrites])), {}, open).isAllowed).toBe(true);
  });

  test.each([
    ["10.0.0.1", "::ffff:10.0.0.1", true],
    ["::ffff:a00:1", "10.0.0.1", true],
    ["10.0.0.1", "10.0.0.10", false],
    ["0:0:0:0:0:0:0:1", "::1", true],
    ["2001:DB8:0:0:0:0:0:00ff", "[2001:db8::ff]", true],
    ["fe80:0:0:0:0:0:0:1%2", "fe80::1%eth0", true],
    ["10.0.0.0/9", "::ffff:10.127.255.255", true],
    ["10.0.0.0/9", "10.128.0.0", false],
    ["::ffff:10.0.0.0/104", "10.1.2.3", true],
    ["2001:db8::/32", "2001:db8:ffff::1", true],
    ["2001:db8::/32", "2001:db9::1", false],
    ["0.0.0.0/0", "::1", false],
    ["::/0", "10.0.0.1", false],
    ["localhost", "127.0.0.1", false],
  ])("S17: the host %s and the client %s match: %s", (host, client, isAllowed) => {
    const address = parseAddress(client);
    assert(address !== null, "the client has a valid address");
    expect(decide(imageWith(acl({ host })), { address }).isAllowed).toBe(isAllowed);
  });
});

describe("createAcls", () => {
  test("S16: plans all valid ACLs of a request as one batch, and each only once", () => {
    const denial = acl({ permission: "deny" });
    const invalid = { ...aliceReads, operation: "any" };
    const existing = acl({ operation: "write" });
    const requested = [aliceReads, invalid, denial, aliceReads, existing];
    expect(planCreate(requested, imageWith(existing))).toMatchObject({
      records: [{ acl: aliceReads }, { acl: denial }],
      reply: { results: [null, { error: "INVALID_REQUEST" }, null, null, null] },
    });
  });

  test.each<[Partial<RequestedAcl>, string]>([
    [{ resourceType: "any" }, "Invalid resource type"],
    [{ patternType: "match" }, "Invalid pattern type"],
    [{ permission: "unknown" }, "Invalid permission"],
    [{ resourceName: "" }, "must not be empty"],
    [{ resourceType: "cluster" }, "kafka-cluster"],
    [{ principal: "alice" }, "User:NAME"],
    [{ host: "10.0.0.0/33" }, "CIDR"],
    [{ resourceName: "x".repeat(aclFieldLengthMax + 1) }, "1000 characters"],
  ])("refuses invalid ACL %#", (fields, text) => {
    const message = expect.stringContaining(text) as string;
    expect(planCreate([{ ...aliceReads, ...fields }])).toMatchObject({
      records: [],
      reply: { results: [{ error: "INVALID_REQUEST", message }] },
    });
  });

  test("stores every resource type and operation of Kafka", () => {
    const acls = aclResourceTypes.flatMap((resourceType) =>
      aclOperations.map((operation) =>
        acl({ resourceType, resourceName: "kafka-cluster", operation }),
      ),
    );
    expect(new Set(findAcls(fromSnapshot(imageWith(...acls)).acls, everything))).toEqual(
      new Set(acls),
    );
  });

  test("fails as a whole if its records would be too large", () => {
    const acls = Array.from({ length: 1_100 }, (_, index) =>
      acl({ resourceName: String(index).padEnd(aclFieldLengthMax, "x") }),
    );
    expect(planCreate(acls)).toMatchObject({ error: "INVALID_REQUEST" });
  });
});

describe("deleteAcls", () => {
  test("lists an ACL under each filter that selects it, and deletes it once", () => {
    const invalid = { ...everything, patternType: "unknown" };
    const deleted = { acls: [aliceReads] };
    expect(planDelete(imageWith(aliceReads), [everything, invalid, aliceReads])).toMatchObject({
      records: [{ kind: "aclDeleted", acl: aliceReads }],
      reply: { results: [deleted, { error: "INVALID_REQUEST" }, deleted] },
    });
  });

  test("fails as a whole if its filters select or examine too many ACLs", () => {
    const acls = Array.from({ length: 200 }, (_, index) => acl({ resourceName: `t${index}` }));
    const image = imageWith(...acls);
    const refusal = (text: string) => ({ message: expect.stringContaining(text) as string });
    const repeated = (filter: AclFilter, length: number) => Array.from({ length }, () => filter);
    expect(planDelete(image, repeated(everything, 51))).toMatchObject(refusal("narrower filters"));
    const unindexed = { ...everything, host: "10.0.0.1" };
    expect(planDelete(image, repeated(unindexed, 5_001))).toMatchObject(
      refusal("too many filters"),
    );
  });
});

test("one principal cannot have so many ACLs on one pattern that replay becomes slow", () => {
  const fromHost = (index: number) => acl({ host: `10.0.${index >> 8}.${index & 255}` });
  const image = imageWith(...Array.from({ length: 1_000 }, (_, index) => fromHost(index)));
  expect(planCreate([fromHost(1_000)], image)).toMatchObject({ error: "POLICY_VIOLATION" });
  const others = [fromHost(0), acl({ principal: "User:bob" }), acl({ patternType: "prefixed" })];
  expect(imageAfter(planCreate(others, image)).acls.size).toBe(1_002);
});

describe("the index agrees with a linear scan", () => {
  const nameOf = (maxLength: number) =>
    fc.string({ unit: fc.constantFrom("a", "b"), minLength: 1, maxLength });
  const operation = fc.constantFrom("read", "write", "describe");
  const anyAcl = fc.record<Acl>(
    {
      resourceType: fc.constantFrom("topic", "topic", "topic", "group"),
      resourceName: fc.oneof(
        { arbitrary: nameOf(3), weight: 9 },
        { arbitrary: fc.constant("*"), weight: 1 },
      ),
      patternType: fc.constantFrom("literal", "prefixed"),
      principal: fc.constantFrom("User:alice", "User:bob", "User:*"),
      host: fc.constantFrom("*", "*", "10.0.0.1", "10.0.0.2"),
      operation: fc.oneof(operation, operation, fc.constant("all")),
      permission: fc.constantFrom("allow", "allow", "deny"),
    },
    { noNullPrototype: true },
  );
  /** An image, and the ACLs that remain in it after some of them were deleted again. */
  const history = fc
    .uniqueArray(fc.tuple(anyAcl, fc.boolean()), {
      maxLength: 40,
      size: "max",
      selector: ([each]) => JSON.stringify(each),
    })
    .map((changes) => {
      const deleted = changes.flatMap(([each, isDeleted]) => (isDeleted ? [each] : []));
      const created = changes.map(([each]) => each);
      const image = imageAfter(planDelete(imageWith(...created), deleted));
      return { image, acls: created.filter((each) => !deleted.includes(each)) };
    });
  const address = parseAddress("10.0.0.1") ?? anyAddress;
  const policies = fc.constantFrom(closed, open);

  function covers({ patternType, resourceName }: Acl, name: string): boolean {
    if (patternType === "prefixed") return name.startsWith(resourceName);
    return resourceName === "*" || resourceName === name;
  }

  /** Returns the decision for alice at 10.0.0.1 on a topic, and the ACLs that may have made it. */
  function scan(acls: readonly Acl[], policy: AclPolicy, [needed, name]: [string, string]) {
    const onTopic = acls.filter((each) => each.resourceType === "topic" && covers(each, name));
    const own = onTopic.filter((each) => each.principal !== "User:bob" && each.host !== "10.0.0.2");
    const names = (each: Acl) => each.operation === needed || each.operation === "all";
    const denials = own.filter((each) => each.permission === "deny" && names(each));
    if (denials.length > 0) return { isAllowed: false, rules: denials };
    const rules = own.filter(
      (each) => each.permission === "allow" && (names(each) || needed === "describe"),
    );
    const isOpen = policy.allowsEveryoneIfNoAclFound && onTopic.length === 0;
    return { isAllowed: rules.length > 0 || isOpen, rules };
  }

  /** One name for each combination of patterns that can cover a name. */
  const prefixes = [1, 2, 3].reduce<string[]>(
    (known) => ["", ...known.flatMap((name) => [`a${name}`, `b${name}`])],
    [""],
  );
  const allNames = [...prefixes, "*"].flatMap((name) => (name === "" ? ["c"] : [name, `${name}c`]));

  test("S14: on every decision, and on whether any resource is allowed", async () => {
    await fc.assert(
      fc.property(history, policies, operation, ({ image, acls }, policy, operation) => {
        const expected = allNames.map((name) => scan(acls, policy, [operation, name]));
        const actual = allNames.map((resourceName, index) => {
          const decision = decide(image, { address, operation, resourceName }, policy);
          const { rules = [] } = expected[index] ?? {};
          const hasRule = "acl" in decision ? rules.includes(decision.acl) : rules.length === 0;
          return hasRule ? decision.isAllowed : "decided by the wrong rule";
        });
        expect(actual).toEqual(expected.map(({ isAllowed }) => isAllowed));
        const access = { ...aliceReads, address, operation };
        expect(allowsAnyResource(image.acls, policy, access)).toBe(actual.includes(true));
      }),
      { numRuns: 300 },
    );
  });

  test("on every filter", async () => {
    const filters = fc.record({
      resourceName: fc.option(fc.oneof(nameOf(4), fc.constant("*"))),
      patternType: fc.constantFrom("any", "match", "literal", "prefixed"),
      principal: fc.constantFrom(null, "User:alice", "User:*"),
    });
    await fc.assert(
      fc.property(history, filters, ({ image, acls }, filter) => {
        const { resourceName: name, patternType, principal } = filter;
        const hasPattern = (each: Acl) =>
          patternType === "match"
            ? name === null || covers(each, name)
            : ["any", each.patternType].includes(patternType) &&
              [null, each.resourceName].includes(name);
        const expected = acls.filter(
          (each) => [null, each.principal].includes(principal) && hasPattern(each),
        );
        const found = findAcls(image.acls, { ...everything, ...filter });
        expect(new Set(found)).toEqual(new Set(expected));
        expect(found).toHaveLength(expected.length);
      }),
    );
  });

  test("S13: regardless of deleted ACLs, and after a snapshot", async () => {
    await fc.assert(
      fc.property(history, ({ image, acls }) => {
        expect(image).toEqual(imageWith(...acls.toReversed()));
        expect(fromSnapshot(image)).toEqual(image);
      }),
      { numRuns: 50 },
    );
  });
});
