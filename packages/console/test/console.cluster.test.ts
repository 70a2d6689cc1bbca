import { Client } from "@sordini/client";
import { startCluster } from "@sordini/testing";
import { expect, test } from "vitest";

// This test makes the page's requests without a browser. The tests in browser/ use a real one.
test("a node serves the console, which creates a topic, produces and browses", async () => {
  await using cluster = await startCluster({ brokers: 1, http: true });
  const request = async (path: string, init?: RequestInit): Promise<string> => {
    const response = await fetch(cluster.node(1).httpUrl + path, init);
    const text = await response.text();
    expect(response.status, `${path}: ${text}`).toBe(200);
    return text;
  };
  const headers = { "X-Sordini-Console": "1" };
  const call = (name: string, input: object) =>
    request(`/ui/api/${name}`, { method: "POST", headers, body: JSON.stringify(input) });

  const [script = ""] = /\/ui\/assets\/console-\w+\.js/.exec(await request("/ui/topics")) ?? [];
  expect(await request(script)).toContain("topics.create");

  const topic = "orders";
  await call("topics.create", { name: topic, partitions: 1, replicationFactor: 1, configs: [] });
  const content = (text: string) => ({ encoding: "text", text });
  const draft = { key: content("ada"), value: content("violin"), headers: [] };
  const target: unknown = JSON.parse(await call("topics.identify", { topics: [topic] }));
  await call("messages.produce", { topic, draft, target });
  await using client = new Client(cluster.clientOptions);
  expect(await client.producer().send(topic, { value: "viola" })).toMatchObject({ offset: 1 });

  const view = { topic, isolation: "read_committed", decoders: { key: "auto", value: "auto" } };
  const page = await call("messages.page", { view, start: { at: "oldest" }, limit: 10 });
  expect(page).toMatch(/"ada".*"violin".*"viola"/s);
});
