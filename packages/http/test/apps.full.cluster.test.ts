import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { text } from "node:stream/consumers";
import { Client } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import { expect, test } from "vitest";
import { get } from "./support.ts";

test("S47: HTTP users have only the rights of their ACLs, until they are deleted", async () => {
  await using cluster = await startCluster({ brokers: 1, secure: true, http: true });
  await using client = new Client(cluster.clientOptions);
  const admin = client.admin();
  const { httpUrl } = cluster.node(1);
  const ada = { ca: cluster.security.ca.cert, auth: "ada:secret" };
  const post = async (path: string, body: object): Promise<IncomingMessage> => {
    const headers = { "Content-Type": "application/json", "X-Sordini-Console": "1" };
    const sent = request(httpUrl + path, { ...ada, method: "POST", headers, agent: false });
    const [response] = (await once(sent.end(JSON.stringify(body)), "response")) as [
      IncomingMessage,
    ];
    return response;
  };
  const schema = { schema: '"string"' };
  const { id } = await client.schemaRegistry().register("hidden-value", schema);
  await admin.createTopics([{ name: "shown" }]);
  await admin.setUser({ name: "ada", password: "secret" });
  await admin.createAcls([
    { principal: "User:ada", resourceType: "topic", resourceName: "shown", operation: "read" },
  ]);

  expect(await get(`${httpUrl}/subjects`, { ca: ada.ca })).toMatch(/^401 /);
  await expect.poll(() => get(`${httpUrl}/subjects`, ada)).toBe("200 []");
  expect(await get(`${httpUrl}/subjects/hidden-value/versions`, ada)).toMatch(/^403 .*40301/);
  expect(await get(`${httpUrl}/schemas/ids/${id}`, ada)).toMatch(/^40[34] /);
  expect(await text(await post("/subjects/shown-value/versions", schema))).toContain("40301");

  const decoders = { key: "auto", value: "auto" };
  const view = { topic: "shown", isolation: "read_committed", decoders };
  const tail = await post("/ui/api/messages.tail", { view });
  await admin.deleteUser("ada");
  expect(await text(tail)).toContain("Your login has ended.");
  expect(await get(`${httpUrl}/subjects`, ada)).toMatch(/^401 /);
});
