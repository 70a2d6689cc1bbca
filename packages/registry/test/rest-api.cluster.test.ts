import { schemaBytesMax } from "@sordini/model/schemas";
import { Client } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import { afterAll, beforeAll, expect, test } from "vitest";
import { avroRecord, restClient, type Send } from "./support.ts";

// Requests alternate between two brokers, so half of them reach one that does not lead `_schemas`.

let cluster: Cluster;
let clients: Send[];
let requestCount = 0;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 2, http: true });
  clients = cluster.nodes.map(({ httpUrl }) => restClient(httpUrl));
});
afterAll(() => cluster.close());

const send: Send = (route, body) => (clients[requestCount++ % clients.length] as Send)(route, body);

/** Returns the body of a request that must succeed. */
async function ok(route: string, body?: object): Promise<unknown> {
  const response = await send(route, body);
  expect({ route, ...response }).toEqual({ route, status: 200, body: response.body });
  return response.body;
}

/** Returns the code of a request that must fail. */
async function errorCodeOf(route: string, body?: object): Promise<number> {
  const response = await send(route, body);
  const error = response.body as { error_code: number };
  expect(Object.keys(error)).toEqual(["error_code", "message"]);
  expect(String(error.error_code).slice(0, 3)).toBe(String(response.status));
  return error.error_code;
}

async function register(subject: string, schema: string, more: object = {}) {
  const registered = await ok(`POST /subjects/${subject}/versions`, { schema, ...more });
  return registered as { id: number; guid: string; version: number };
}

test("an unused registry is empty, and reading it creates no topic", async () => {
  expect(await ok("GET /")).toEqual({});
  expect(await ok("GET /subjects")).toEqual([]);
  expect(await ok("GET /contexts")).toEqual(["."]);
  expect(await ok("GET /schemas/types")).toEqual(["AVRO", "JSON", "PROTOBUF"]);
  expect(await ok("GET /config")).toEqual({ compatibilityLevel: "BACKWARD" });
  expect(await ok("GET /mode")).toEqual({ mode: "READWRITE" });
  expect(await errorCodeOf("GET /schemas/ids/1")).toBe(40403);
  expect(await errorCodeOf("GET /associations/resources/-/orders")).toBe(404);
  await using client = new Client(cluster.clientOptions);
  const missing = { code: "UNKNOWN_TOPIC_OR_PARTITION" };
  await expect(client.admin().describeTopics(["_schemas"])).rejects.toMatchObject(missing);
});

test("a registered schema is found by id, guid, version and text, and by the SDK", async () => {
  const subject = "shop/orders 100%-value";
  const path = `/subjects/${encodeURIComponent(subject)}`;
  const schema = avroRecord("Order", "id");
  const { id, guid } = await register(encodeURIComponent(subject), schema);
  const byId = { id, guid, schemaType: "AVRO", schema };
  const version = { ...byId, subject, version: 1, deleted: false };

  expect(await ok(`GET /schemas/ids/${id}?subject=other&format=serialized`)).toEqual(byId);
  expect(await ok(`GET /schemas/guids/${guid}`)).toEqual(byId);
  expect(await ok(`GET /schemas/guids/${guid}/ids`)).toEqual([{ context: ".", id }]);
  expect(await ok(`GET /schemas/ids/${id}/schema`)).toEqual(JSON.parse(schema));
  for (const name of ["1", "latest", "-1"]) {
    expect(await ok(`GET ${path}/versions/${name}`)).toEqual(version);
  }
  expect(await ok(`GET ${path}/versions/1/schema`)).toEqual(JSON.parse(schema));
  expect(await ok(`POST ${path}`, { schema: ` ${schema}\n` })).toEqual(version);
  expect(await errorCodeOf(`POST ${path}`, { schema: '"int"' })).toBe(40403);
  expect(await errorCodeOf(`GET ${path}/versions/2`)).toBe(40402);
  expect(await errorCodeOf("GET /subjects/missing/versions/1")).toBe(40401);

  await using client = new Client(cluster.clientOptions);
  expect(await client.schemaRegistry().getVersion(subject)).toEqual({ ...version, references: [] });
});

test("equal schemas share an id, and lists can be filtered and paged", async () => {
  const schema = avroRecord("Shared", "a");
  const { id } = await register("list-a", schema);
  expect(await register("list-a", schema)).toMatchObject({ id, version: 1 });
  expect(await register("list-b", schema)).toMatchObject({ id, version: 1 });
  await register("list-b", avroRecord("Shared", "a", "b?"));

  expect(await ok(`GET /schemas/ids/${id}/subjects`)).toEqual(["list-a", "list-b"]);
  expect(await ok(`GET /schemas/ids/${id}/versions?offset=1`)).toEqual([
    { subject: "list-b", version: 1 },
  ]);
  expect(await ok("GET /subjects?subjectPrefix=list-&limit=1")).toEqual(["list-a"]);
  expect(await ok("GET /subjects/list-b/versions?limit=-1")).toEqual([1, 2]);
  expect(await ok("GET /schemas?subjectPrefix=list-&latestOnly=true")).toMatchObject([
    { subject: "list-a", version: 1 },
    { subject: "list-b", version: 2 },
  ]);
  expect(await ok("GET /schemas?subjectPrefix=list-&offset=1&limit=1")).toMatchObject([
    { subject: "list-b", version: 1 },
  ]);
});

test("with normalize, the order of attributes does not make a new version", async () => {
  const spellings = ['{"type":"string","title":"T"}', '{"title":"T","type":"string"}'];
  for (const schema of spellings) {
    await ok("POST /subjects/normal/versions?normalize=true", { schema, schemaType: "JSON" });
  }
  expect(await ok("GET /subjects/normal/versions")).toEqual([1]);
});

test("an incompatible schema is refused with its field, unless the level allows it", async () => {
  await register("strict", avroRecord("Strict", "a"));
  const body = { schema: avroRecord("Strict", "a", "surname") };
  const namesField = expect.stringContaining("surname") as string;
  expect(await send("POST /subjects/strict/versions", body)).toEqual({
    status: 409,
    body: { error_code: 40901, message: namesField },
  });
  const check = "POST /compatibility/subjects/strict/versions";
  expect(await ok(`${check}/latest`, body)).toEqual({ is_compatible: false });
  expect(await ok(`${check}?verbose=true`, body)).toMatchObject({ messages: [namesField] });

  expect(await errorCodeOf("GET /config/strict")).toBe(40408);
  const inherited = await ok("GET /config/strict?defaultToGlobal=true");
  expect(inherited).toEqual({ compatibilityLevel: "BACKWARD" });
  const level = { compatibility: "FORWARD" };
  expect(await ok("PUT /config/strict", level)).toEqual(level);
  expect(await ok(`${check}/1`, body)).toEqual({ is_compatible: true });
  expect(await register("strict", body.schema)).toMatchObject({ version: 2 });
  expect(await ok("DELETE /config/strict")).toEqual({ compatibilityLevel: "FORWARD" });
});

test("a schema may have the maximum size, but may not be larger or malformed", async () => {
  const ofSize = (bytes: number) => {
    const description = "x".repeat(bytes - '{"description":""}'.length);
    return { schemaType: "JSON", schema: JSON.stringify({ description }) };
  };
  const route = "POST /subjects/large/versions";
  const { id } = (await ok(route, ofSize(schemaBytesMax))) as { id: number };
  expect(await ok(`GET /schemas/ids/${id}`)).toHaveProperty("schema.length", schemaBytesMax);
  expect(await errorCodeOf(route, ofSize(schemaBytesMax + 1))).toBe(42209);
  expect(await errorCodeOf(route, { schema: '{"type":"record"}' })).toBe(42201);
});

test("a body may be sent in chunks, without a length", async () => {
  const body = new Blob([JSON.stringify({ schema: '"long"' })]).stream();
  const url = new URL("/subjects/chunked/versions", cluster.node(1).httpUrl);
  const response = await fetch(url, { method: "POST", body, duplex: "half" });
  expect(await response.json()).toMatchObject({ version: 1 });
});

test("a deletion is soft first, and permanent afterwards", async () => {
  const { id } = await register("old", avroRecord("Old", "a"));
  await register("old", avroRecord("Old", "a", "b?"));
  expect(await errorCodeOf("DELETE /subjects/old/versions/2?permanent=true")).toBe(40407);
  expect(await ok("DELETE /subjects/old/versions/latest")).toBe(2);
  expect(await errorCodeOf("DELETE /subjects/old/versions/2")).toBe(40406);
  expect(await ok("GET /subjects/old/versions?deletedOnly=true")).toEqual([2]);
  expect(await ok("GET /subjects/old/versions/2?deleted=true")).toMatchObject({ deleted: true });
  expect(await ok("DELETE /subjects/old/versions/2?permanent=true")).toBe(2);

  expect(await errorCodeOf("DELETE /subjects/old?permanent=true")).toBe(40405);
  expect(await ok("DELETE /subjects/old")).toEqual([1]);
  expect(await errorCodeOf("DELETE /subjects/old")).toBe(40404);
  expect(await ok("GET /subjects?deletedOnly=true")).toEqual(["old"]);
  expect(await ok("GET /subjects/old/versions?deletedOnly=true")).toEqual([1]);
  expect(await ok(`GET /schemas/ids/${id}`)).toMatchObject({ id });
  expect(await ok("DELETE /subjects/old?permanent=true")).toEqual([1]);
  expect(await errorCodeOf(`GET /schemas/ids/${id}`)).toBe(40403);
});

test("a Protobuf schema keeps its references, and is served as text or serialized", async () => {
  const schemaType = "PROTOBUF";
  await register("money", 'syntax = "proto3"; message Money { int64 cents = 1; }', { schemaType });
  const references = [{ name: "money.proto", subject: "money", version: 1 }];
  const text = 'syntax = "proto3"; import "money.proto"; message Bill { Money total = 1; }';
  const { id } = await register("bill", text, { schemaType, references });
  expect(await ok(`GET /schemas/ids/${id}`)).toMatchObject({ schemaType, references });
  expect(await ok(`GET /schemas/ids/${id}/schema`)).toContain("message Bill");
  expect(await ok("GET /subjects/money/versions/1/referencedby")).toEqual([id]);
  expect(await errorCodeOf("DELETE /subjects/money")).toBe(42206);

  const { schema } = (await ok(`GET /schemas/ids/${id}?format=serialized`)) as { schema: string };
  expect(Buffer.from(schema, "base64").toString("base64")).toBe(schema);
  expect(await ok("POST /subjects/bill", { schema, schemaType, references })).toMatchObject({ id });
});

test("IMPORT mode keeps ids and versions, and READONLY refuses changes", async () => {
  await register("moved", avroRecord("Moved", "a"));
  const imported = { schema: avroRecord("Imported", "b"), id: 7_000, version: 5 };
  expect(await errorCodeOf("POST /subjects/moved/versions", imported)).toBe(42205);
  expect(await errorCodeOf("PUT /mode/moved", { mode: "IMPORT" })).toBe(42205);
  expect(await ok("PUT /mode/moved?force=true", { mode: "IMPORT" })).toEqual({ mode: "IMPORT" });
  const response = await ok("POST /subjects/moved/versions", imported);
  expect(response).toMatchObject({ id: 7_000, version: 5 });

  await ok("PUT /mode/moved", { mode: "READONLY" });
  expect(await errorCodeOf("DELETE /subjects/moved")).toBe(42205);
  expect(await ok("DELETE /mode/moved")).toEqual({ mode: "READONLY" });
  expect(await errorCodeOf("GET /mode/moved")).toBe(40409);
});

test("metadata is stored, inherited and found, and can start a compatibility group", async () => {
  const metadata = { properties: { major: "1", owner: "harbour" } };
  const { id } = await register("ships", avroRecord("Ship"), { metadata });
  expect(await register("ships", avroRecord("Ship"))).toMatchObject({ id });
  expect(await register("boats", avroRecord("Ship"))).not.toMatchObject({ id });
  await register("ships", avroRecord("Ship", "name?"));
  const breaking = { schema: '"int"', metadata: { properties: { major: 2 } } };
  expect(await errorCodeOf("POST /subjects/ships/versions", breaking)).toBe(40901);
  await ok("PUT /config/ships", { compatibilityGroup: "major", defaultMetadata: metadata });
  await ok("POST /subjects/ships/versions", breaking);
  await ok("POST /subjects/ships/versions", { metadata: { properties: { major: "3" } } });
  const find = (major: number) => ok(`GET /subjects/ships/metadata?key=major&value=${major}`);
  expect(await find(1)).toMatchObject({ version: 2, metadata });
  expect(await find(3)).toMatchObject({
    schema: '"int"',
    metadata: { properties: { owner: "harbour" } },
  });
  await ok("DELETE /subjects/ships/versions/1");
  expect(await ok(`GET /schemas/ids/${id}`)).toMatchObject({ metadata });
});

test("options change one by one, and normalization can be one", async () => {
  await ok("PUT /config/tidy", { normalize: true, validateRules: false });
  await ok("PUT /config/tidy", { compatibility: "FULL", validateRules: null });
  expect(await ok("GET /config/tidy")).toEqual({ compatibilityLevel: "FULL", normalize: true });
  await register("tidy", '{"type":"long"}');
  expect(await ok("GET /subjects/tidy/versions/1/schema")).toBe('"long"');
});

test("a lookup may reorder the references, or have their types inline", async () => {
  const names = ["Crate", "Drum"];
  for (const name of names) await register(name, avroRecord(name));
  const references = names.map((name) => ({ name, subject: name, version: 1 }));
  const schema = JSON.stringify(names);
  const { id } = await register("cargo", schema, { references });
  const reordered = { schema, references: references.toReversed() };
  expect(await ok("POST /subjects/cargo?normalize=true", reordered)).toMatchObject({ id });
  const inlined = { schema: `[${names.map((name) => avroRecord(name)).join()}]` };
  expect(await ok("POST /subjects/cargo", inlined)).toMatchObject({ id });
  expect(await ok(`GET /schemas/ids/${id}?format=resolved`)).toMatchObject(inlined);
});

test("a stored schema keeps working although it would be refused as a new one", async () => {
  const schema = avroRecord("Old", "name?").replace('""', "null");
  expect(await errorCodeOf("POST /subjects/old/versions", { schema })).toBe(42201);
  expect(
    await ok("POST /compatibility/subjects/old/versions?verbose=true", { schema }),
  ).toMatchObject({ is_compatible: false });
  await ok("PUT /config/old", { validateNewSchemas: false });
  const { id } = await register("old", schema);
  await ok("DELETE /config/old");
  expect(await register("old", ` ${schema}`)).toMatchObject({ id });
  expect(await register("old", avroRecord("Old", "name?"))).toMatchObject({ version: 2 });
});

test("Java finds a schema with a map only if its message indexes will be right", async () => {
  const trip = (body: string) => ({
    schemaType: "PROTOBUF",
    schema: `syntax = "proto3"; message Trip { ${body} }`,
  });
  const entry = `repeated tagsEntry tags = 1;
    message tagsEntry { option map_entry = true; string key = 1; string value = 2; }`;
  await ok("POST /subjects/trips/versions", trip("map<string, string> tags = 1; message Stop {}"));
  await ok("POST /subjects/trips", trip(`message Stop {} ${entry}`));
  await ok("POST /subjects/trips?normalize=true", trip(`${entry} message Stop {}`));
  expect(await errorCodeOf("POST /subjects/trips", trip(`${entry} message Stop {}`))).toBe(40403);
});

test("the registry names its cluster", async () => {
  const clusters = { "kafka-cluster": expect.stringMatching(/^[\w-]{22}$/) as string };
  expect(await ok("GET /v1/metadata/id")).toMatchObject({ scope: { clusters } });
});

test("the strict setting refuses a change that Confluent's registry accepts", async () => {
  const decimal = (scale: number) =>
    JSON.stringify({ type: "bytes", logicalType: "decimal", precision: 9, scale });
  await register("prices", decimal(2));
  const check = () => ok("POST /compatibility/subjects/prices/versions", { schema: decimal(3) });
  expect(await check()).toEqual({ is_compatible: true });
  await using client = new Client(cluster.clientOptions);
  const resource = { type: "cluster", name: "" } as const;
  const strict = { resource, key: "sordini.schema.registry.strict", value: "true" };
  await client.admin().alterConfigs([strict]);
  await expect.poll(check).toEqual({ is_compatible: false });
});

test("empty metadata replaces the inherited metadata", async () => {
  await register("hull", avroRecord("Hull"), { metadata: { properties: { old: "true" } } });
  await register("hull", avroRecord("Hull", "a?"), { metadata: { properties: {} } });
  expect(await ok("GET /subjects/hull/versions/2")).not.toHaveProperty("metadata");
});

test("a response has the details that the parameters ask for", async () => {
  const { id } = await register("crate", avroRecord("Crate"));
  const references = [{ name: "Crate", subject: "crate", version: 1 }];
  const pallet = await register("pallet", '["null","Crate"]', { references });
  const found = await ok(`GET /schemas/ids/${id}?subject=crate&fetchMaxId=true&findTags=`);
  expect(found).toMatchObject({ subject: "crate", version: 1 });
  expect(found).toHaveProperty("maxId", pallet.id);
  await ok("DELETE /subjects/pallet");
  expect(await ok("GET /subjects/crate/versions/1/referencedby")).toEqual([]);
  expect(await ok("GET /subjects/crate/versions/1/referencedby?deleted=true")).toEqual([pallet.id]);
  expect(await ok("GET /subjects/pallet/versions?deletedAsNegative=true")).toEqual([-1]);
  expect(await ok("GET /contexts?contextPrefix=.dev")).toEqual([]);
});

test("the version -1 makes an earlier schema the latest, once", async () => {
  const schema = avroRecord("Mast");
  await register("mast", schema);
  await register("mast", avroRecord("Mast", "a?"));
  expect(await register("mast", schema, { version: -1 })).toMatchObject({ version: 3 });
  const again = await ok("POST /subjects/mast/versions?format=resolved", { schema, version: -1 });
  expect(again).toMatchObject({ version: 3, schema });
});

test("null removes a level, and a check that would not run is refused", async () => {
  await ok("PUT /config/keel", { compatibility: "FULL_TRANSITIVE", validateFields: false });
  await ok("PUT /config/keel", { compatibility: null });
  const inherited = (await ok("GET /config")) as object;
  expect(await ok("GET /config/keel")).toEqual({ ...inherited, validateFields: false });
  expect(await errorCodeOf("PUT /config/keel", { validateFields: true })).toBe(42205);
});
