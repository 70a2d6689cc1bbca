import { jsonValuesMax } from "@sordini/base";
import * as fc from "fast-check";
import { beforeAll, expect, inject, test } from "vitest";
import type { Targets } from "../../src/authorization/index.ts";
import { callCases } from "../../src/authorization/call-cases.ts";
import { MatrixCluster } from "../authorization/matrix-cluster.ts";
import { errorsIn } from "../requests/guarded-cluster.ts";

// Fuzzes every method of Call as a super user. A broker may refuse a request, but it must respond.

let cluster: MatrixCluster;
let targets: Targets;

beforeAll(async () => {
  cluster = await MatrixCluster.start();
  targets = await cluster.createTargets();
});

const number = fc.constantFrom(-2, -1, 0, 1, 2, 101, 0.5, 2 ** 31 - 1, -(2 ** 31), 2 ** 53 - 1);
const text = fc.oneof(
  fc.constantFrom("", ".", "__proto__", "constructor", "\ud800", "\0", "é".repeat(99_999)),
  fc.constantFrom("latest", "IMPORT", "NONE", "JSON", "PROTOBUF", "draining", "isr", '"int"', "{}"),
  fc.string({ unit: "binary", maxLength: 9 }),
);
const anything = fc.oneof(number, text, fc.constant(undefined), fc.jsonValue({ maxDepth: 3 }));
const flags = ["normalize", "deleted", "permanent", "latestOnly", "force"];
const optionalFields = fc.record(
  {
    ...Object.fromEntries(flags.map((name) => [name, fc.boolean()])),
    ...Object.fromEntries(["id", "version", "offset", "limit"].map((name) => [name, number])),
    ...Object.fromEntries(["guid", "prefix", "topic", "group"].map((name) => [name, text])),
    options: fc.record({ normalize: anything, defaultMetadata: anything }),
    // Only the broker's authorization may set these two.
    mayName: anything,
    mayDescribe: anything,
  },
  { requiredKeys: [] },
);

/** Mostly keeps the types of a valid request, so that odd values get past the schema. */
function varied(valid: unknown): fc.Arbitrary<unknown> {
  return fc.oneof(
    { arbitrary: fc.constant(valid), weight: 4 },
    { arbitrary: ofSameType(valid), weight: 8 },
    { arbitrary: anything, weight: 1 },
  );
}

function ofSameType(valid: unknown): fc.Arbitrary<unknown> {
  if (typeof valid === "number") return number;
  if (typeof valid === "boolean") return fc.boolean();
  if (typeof valid !== "object" || valid === null) return text;
  if (Array.isArray(valid)) {
    const reference = { name: "r", subject: `${targets.topic}-value`, version: 1 };
    return fc.array(varied(valid[0] ?? reference), { maxLength: 3 });
  }
  const fields = Object.entries(valid).map(([key, value]) => [key, varied(value)] as const);
  return fc.record(Object.fromEntries(fields));
}

test.each(callCases)("a broker responds to any $name", async ({ call, request }) => {
  const fields = fc
    .tuple(fc.option(optionalFields, { freq: 2 }), ofSameType(request(targets)))
    .map(([optional, required]) => ({ ...optional, ...(required as object) }));
  const requests = fc.oneof({ arbitrary: fields, weight: 9 }, fc.uint8Array());
  const responds = fc.property(requests, async (each) => {
    expect(await cluster.guarded.call(call, each)).not.toBeNull();
  });
  await fc.assert(responds, { numRuns: 30 * inject("runsFactor") });
});

test.each(["", "constructor", "produce", "createTopics"])("Call has no method %j", async (name) => {
  expect(errorsIn(await cluster.guarded.call(name, {}))).toEqual(["UNSUPPORTED_VERSION"]);
  expect(cluster.guarded.completed).toEqual([]);
});

const nested = (depth: number) => "[".repeat(depth) + "]".repeat(depth);

test.each([
  ["too many values", "inspectBroker", Buffer.from(`{"a":${nested(jsonValuesMax)}}`)],
  ["deep options", "setCompatibility", Buffer.from(`{"subject":"a","options":${nested(9_999)}}`)],
  ["too many groups", "describeGroupProgress", { groupIds: Object.keys("x".repeat(33)) }],
  ["a repeated group", "describeGroupProgress", { groupIds: ["g", "g"] }],
  ["no subject", "setCompatibility", { level: "NONE" }],
  ["no version", "deleteSchemaVersion", { subject: "a" }],
])("a call with %s reaches no operation", async (_, name, request) => {
  expect(errorsIn(await cluster.guarded.call(name, request))).toEqual(["INVALID_REQUEST"]);
  expect(cluster.guarded.completed).toEqual([]);
});
