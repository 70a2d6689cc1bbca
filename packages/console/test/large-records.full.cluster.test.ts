import { Client } from "@sordini/client";
import { statusPartitions } from "@sordini/model";
import { startCluster } from "@sordini/testing";
import { expect, test } from "vitest";

test.each([
  { compression: "gzip", count: 22_000_000 },
  { compression: "none", count: 400_000 },
] as const)("S55: every page shows a huge record as too large: $compression", async (each) => {
  await using cluster = await startCluster({ brokers: 1, http: true });
  await using client = new Client(cluster.clientOptions);
  const call = async (name: string, input: object) => {
    const headers = { "X-Sordini-Console": "1" };
    const init = { method: "POST", headers, body: JSON.stringify(input) };
    return (await fetch(`${cluster.node(1).httpUrl}/ui/api/${name}`, init)).text();
  };
  const [app, topic, status] = ["x", "x-metadata", "x-streams-status"];
  const config = { "max.message.bytes": "2000000" };
  await client.admin().createTopics([
    { name: topic, partitions: 1, config },
    { name: status, partitions: Object.keys(statusPartitions).length, config },
  ]);
  const value = Buffer.from(`[${"{},".repeat(each.count)}{}]`);
  const { compression } = each;
  const producer = client.producer({ compression, batchBytes: 64 << 20, bufferBytes: 256 << 20 });
  await producer.send(topic, { value });
  // The preview of added partitions has no doubts about a topic without keys.
  await producer.send(topic, { key: "k", value: "small" });
  for (const partition of Object.values(statusPartitions)) {
    await producer.send(status, { partition, value });
  }

  const view = { topic, isolation: "read_committed", decoders: { key: "auto", value: "auto" } };
  const page = { view, start: { at: "oldest" }, limit: 10 };
  for (const [name, input] of [
    ["apps.list", {}],
    ["apps.describe", { app }],
    ["apps.lookUp", { app, store: "s", key: { encoding: "text", text: "k" } }],
    ["apps.previewAddPartitions", { topic }],
    ["messages.page", { ...page, view: { ...view, filter: "size(value) > 0" } }],
  ] as const) {
    expect(await call(name, input), `The response of ${name}`).toContain("too large to parse");
  }
  expect(await call("messages.page", page)).toMatch(/too large to parse.*"small"/s);
  expect(await call("apps.ofTopics", {})).toContain(status);
  const queue = { group: "workers", topic };
  expect(await call("jobs.list", { queue, state: "ready", cursor: null })).toMatch(
    new RegExp(`"sizeBytes":${value.length},"isOmitted":true.*"small"`),
  );
});
