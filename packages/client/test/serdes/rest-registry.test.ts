import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { imitateRegistry } from "@sordini/schemas/test-registries";
import { expect, onTestFinished, test } from "vitest";
import { Client, type SchemaRegistryOptions } from "../../src/index.ts";

type Respond = (request: IncomingMessage) => readonly [status: number, body: unknown] | null;

async function clientOf(respond: Respond, auth?: SchemaRegistryOptions["auth"]): Promise<Client> {
  const server = createServer((request, response) => {
    const result = respond(request);
    if (result !== null) response.writeHead(result[0]).end(JSON.stringify(result[1]));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/api/`;
  return new Client({ bootstrap: "unused:1", schemaRegistry: { url, auth } });
}

test("a registry needs neither GUIDs nor any other optional field", async () => {
  const stored = { subject: "a/b", version: 3, id: 7, schema: '"int"' };
  await using client = await clientOf(({ url }) => {
    if (url === "/api/subjects/a%2Fb/versions") return [200, { id: 7 }];
    return url === "/api/subjects/a%2Fb" ? [200, stored] : [404, "Not Found"];
  });
  const registry = client.schemaRegistry();
  const defaults = { guid: "", schemaType: "AVRO", references: [], deleted: false };
  expect(await registry.register("a/b", stored)).toEqual({ ...stored, ...defaults });
  await expect(registry.getSchema({ guid: "g" })).rejects.toHaveProperty(
    "code",
    "SCHEMA_NOT_FOUND",
  );
  await expect(registry.getMode()).rejects.toHaveProperty("code", "UNSUPPORTED_VERSION");
  await expect(registry.clearMode("")).rejects.toHaveProperty("code", "INVALID_SUBJECT");
});

test("a busy registry is retried with a fresh token, as is a login that has worked", async () => {
  const statuses = [401, 503, 429, 200, 401];
  let count = 0;
  const respond: Respond = ({ headers }) => [
    statuses.shift() ?? 200,
    { mode: headers.authorization },
  ];
  await using client = await clientOf(respond, { token: () => `t${++count}` });
  await expect(client.schemaRegistry().getMode()).rejects.toThrow("schemaRegistry.auth");
  expect(await client.schemaRegistry().getMode()).toBe("Bearer t4");
  expect(await client.schemaRegistry().getMode()).toBe("Bearer t6");
});

test("a token is sent with the ids that Confluent Cloud needs", async () => {
  const respond: Respond = ({ headers }) => [
    200,
    [headers["target-sr-cluster"], headers["confluent-identity-pool-id"]],
  ];
  const auth = { token: "t", logicalCluster: "lsrc-1", identityPoolId: "pool-2" };
  await using client = await clientOf(respond, auth);
  expect(await client.schemaRegistry().listSubjects()).toEqual(["lsrc-1", "pool-2"]);
});

test("the pages of a proxy and a failing token function are an outage", async () => {
  const pages = [null, 404, 302, 200];
  let count = 0;
  const token = async () => (++count % 2 === 0 ? "t" : Promise.reject(new Error("sealed")));
  const respond: Respond = () => {
    const status = pages.shift();
    return status ? [status, undefined] : [200, { mode: "IMPORT" }];
  };
  await using client = await clientOf(respond, { token });
  expect(await client.schemaRegistry().getMode()).toBe("IMPORT");
  expect(await client.schemaRegistry().getMode()).toBe("IMPORT");
});

test("a wait names the registry, and no topic", async () => {
  const { url } = await imitateRegistry("confluent", [], () => 429);
  const report = Promise.withResolvers<object>();
  const logger = { debug() {}, info() {}, warn: report.resolve };
  await using client = new Client({ bootstrap: "unused:1", schemaRegistry: { url }, logger });
  client
    .schemaRegistry()
    .listSubjects()
    .catch(() => undefined);
  expect(await report.promise).toMatchObject({
    topic: null,
    reason: expect.stringMatching(/^waiting for the schema registry for .* 429/),
  });
});

test("closing the client ends a request that has no response", async () => {
  const client: Client = await clientOf(() => {
    void client.close();
    return null;
  });
  await expect(client.schemaRegistry().getSchema(1)).rejects.toThrow("The client is closed");
});

test.each([
  ["http://registry", "must be an object { url }"],
  [{ url: "registry:8081" }, "starts with http://"],
  [{ url: "http://registry", auth: { username: "a" } }, "password"],
  [{ url: "http://registry", auth: { token: "t", logicalCluster: "a\n" } }, "an id in ASCII"],
  [{ url: "http://registry", tls: {} }, "needs a URL with https://"],
])("the option %j is refused", (given, message) => {
  expect(() => new Client({ bootstrap: "b:1", schemaRegistry: given as never })).toThrow(message);
});
