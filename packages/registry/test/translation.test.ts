import { type ErrorCode, type SchemaRegistry, SordiniError } from "@sordini/client";
import { Hono } from "hono";
import { beforeEach, describe, expect, test } from "vitest";
import { createRegistryRoutes, type RegistryEnv } from "../src/index.ts";

// These tests check how requests and errors are translated. rest-api.cluster.test.ts runs the API
// against a real registry.

const confluentType = "application/vnd.schemaregistry.v1+json";

/** The calls that reached the SDK, each as its name and arguments. */
let calls: unknown[][];
let result: () => unknown;
let logged: string[];

beforeEach(() => {
  calls = [];
  logged = [];
  result = () => [];
});

const registry = new Proxy({} as SchemaRegistry, {
  get:
    (_, name) =>
    async (...args: unknown[]) => {
      calls.push([name, ...args]);
      return result();
    },
});
const record = (message: string) => void logged.push(message);
const log = { debug: record, info: record, warn: record, error: record };
const app = new Hono<RegistryEnv>()
  .use((context, next) => {
    context.set("user", { client: { schemaRegistry: () => registry } });
    return next();
  })
  .route("/", createRegistryRoutes({ log, clusterId: () => "cluster" }));

async function send(route: string, body?: unknown, contentType = confluentType) {
  const [method, path] = route.split(" ") as [string, string];
  const text = typeof body === "string" ? body : (JSON.stringify(body) ?? null);
  const headers = { "Content-Type": contentType };
  const response = await app.request(path, { method, headers, body: text });
  return { status: response.status, body: await response.json() };
}

function failure(status: number, code: number, text: string) {
  return { status, body: { error_code: code, message: expect.stringContaining(text) as string } };
}

describe("a request", () => {
  test.each(["a/b.proto", "100% é?#", "%2F", "a+b c"])("may name the subject %s", async (name) => {
    await send(`GET /subjects/${encodeURIComponent(name)}/versions`);
    expect(calls).toMatchObject([["listVersions", name, { deleted: false }]]);
  });

  test("may end with a slash, and name the default context", async () => {
    await send("GET /subjects/?subjectPrefix=:*:&deleted=True");
    await send("GET /subjects/:.:orders/versions/");
    await send("GET /config/");
    await send("GET /mode/:.:");
    expect(calls).toMatchObject([
      ["listSubjects", { prefix: "", deleted: true }],
      ["listVersions", "orders", {}],
      ["getConfig", null, {}],
      ["getMode", null, {}],
    ]);
  });

  test("may carry the empty values that clients send for features they do not use", async () => {
    const unused = { metadata: { tags: {}, properties: null }, ruleSet: null, references: null };
    const body = { schema: '"int"', schemaType: "", id: -1, version: 0, future: 1, ...unused };
    expect((await send("POST /subjects/s/versions", body)).status).toBe(200);
    const schema = { schemaType: "AVRO", schema: '"int"', references: [] };
    expect(calls).toMatchObject([["register", "s", schema, { id: undefined, version: undefined }]]);

    const config = { compatibility: "full", alias: null, normalize: false, defaultRuleSet: {} };
    expect((await send("PUT /config", config)).body).toEqual({
      compatibility: "FULL",
      normalize: false,
    });
  });

  test.each([
    "application/json; charset=utf-8",
    "application/vnd.schemaregistry+json",
    "application/octet-stream",
  ])("may have the content type %s", async (type) => {
    expect((await send("PUT /mode", { mode: "IMPORT" }, type)).status).toBe(200);
  });

  test.each([
    ["*/*", confluentType],
    ["application/json, text/plain, */*", "application/json"],
    [`application/json;q=0.5, ${confluentType}`, confluentType],
  ])("that accepts %s gets %s", async (accept, expected) => {
    const response = await app.request("/", { headers: { Accept: accept } });
    expect([response.headers.get("Content-Type"), await response.text()]).toEqual([expected, "{}"]);
  });
});

describe("an invalid request never reaches the registry", () => {
  const schema = '"int"';
  const register = "POST /subjects/s/versions";

  test.each<[route: string, body: unknown, code: number, text: string]>([
    [register, "{", 400, "not valid JSON"],
    [register, "null", 42201, "must be a JSON object"],
    [register, {}, 42201, '"schema" is missing'],
    [register, { schema: { type: "int" } }, 42201, '"schema" must be a string'],
    [register, { schema, schemaType: "XML" }, 42201, "must be one of AVRO, JSON, PROTOBUF"],
    [register, { schema, references: [{ name: "a" }] }, 42201, '"references.0.subject" is missing'],
    [register, { schema, ruleSet: { domainRules: [{}] } }, 42205, "rule sets"],
    [register, { schema, metadata: { properties: { a: [] } } }, 42201, "must be a string"],
    ["PUT /config", { compatibility: "SIDEWAYS" }, 42203, "must be one of NONE"],
    ["PUT /config", { normalize: 1 }, 42203, "true or false"],
    ["PUT /config/s", { alias: "other" }, 42205, "aliases"],
    ["PUT /config/s", { aliasForDeks: "other" }, 42205, "aliasForDeks"],
    [register, { schema, propagateSchemaTags: true }, 42205, "propagateSchemaTags"],
    [`${register}?force=true`, { schema }, 42205, "parameter force"],
    [`${register}?format=logical`, { schema }, 42205, "logical"],
    ["GET /schemas/ids/1?findTags=PII", undefined, 42205, "findTags"],
    ["GET /subjects/s/versions/1?findTags=*", undefined, 42205, "findTags"],
    ["GET /schemas?resourceType=topic", undefined, 42205, "associations"],
    ["GET /subjects/s/metadata?key=a", undefined, 400, "one value"],
    ["DELETE /mode?recursive=true", undefined, 42205, "recursive"],
    ["PUT /mode", { mode: "OFF" }, 42204, "must be one of READWRITE"],
    ["GET /subjects/s/versions/0", undefined, 42202, "from 1 to"],
    ["GET /subjects/s/versions/2147483648", undefined, 42202, "from 1 to"],
    ["GET /subjects/:.dev:s/versions", undefined, 42205, "contexts"],
    ["GET /contexts/.dev/subjects", undefined, 42205, "contexts"],
    ["GET /schemas/ids/one", undefined, 40403, "an id is a number"],
    ["GET /schemas?limit=many", undefined, 400, "must be an integer"],
    ["DELETE /subjects/s?permanent=yes", undefined, 400, "true or false"],
    ["GET /associations/resources/-/orders", undefined, 404, "no associations"],
    ["PATCH /subjects", undefined, 404, "no endpoint PATCH /subjects"],
  ])("%s with %j", async (route, body, ...[code, text]) => {
    const status = Number(String(code).slice(0, 3));
    expect(await send(route, body)).toEqual(failure(status, code, text));
    expect(calls).toEqual([]);
  });

  test("a body that would expand into too many values", async () => {
    const response = await send(register, "[".repeat(100_000));
    expect(response).toEqual(failure(400, 400, "at most 50000 JSON values"));
  });

  test("a form, which a page on another site could submit", async () => {
    const response = await send(register, { schema }, "text/plain");
    expect(response).toEqual(failure(415, 415, "Content-Type"));
    expect(calls).toEqual([]);
  });
});

test.each<[ErrorCode, number, number]>([
  ["SUBJECT_NOT_FOUND", 404, 40401],
  ["INCOMPATIBLE_SCHEMA", 409, 40901],
  ["TOPIC_AUTHORIZATION_FAILED", 403, 40301],
  ["CLUSTER_AUTHORIZATION_FAILED", 403, 40301],
  ["INVALID_REQUEST", 422, 422],
  ["THROTTLING_QUOTA_EXCEEDED", 429, 42901],
  ["UNKNOWN_SERVER_ERROR", 500, 50001],
  ["REQUEST_TIMED_OUT", 500, 50002],
  ["COORDINATOR_NOT_AVAILABLE", 500, 50003],
])("%s has the status %i and the code %i", async (name, status, code) => {
  result = () => {
    throw new SordiniError(name, "The reason");
  };
  expect(await send("GET /subjects")).toEqual(failure(status, code, "The reason"));
});

test("an unexpected error is logged, and its message is not sent", async () => {
  result = () => {
    throw new TypeError("A secret");
  };
  expect(await send("GET /subjects")).toEqual(failure(500, 500, "see the node's log"));
  expect(logged).toEqual(["An HTTP request failed"]);
});
