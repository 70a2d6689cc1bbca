import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { Client } from "@sordini/client";
import { isKafka, startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import { Sordini, sordini } from "./support/binary.ts";

const topic = "console-orders";
const group = "console-billing";

let cluster: TestCluster;
let command: Sordini;
let url: URL;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1 });
  command = new Sordini(["console", "-b", cluster.bootstrap]);
  await using client = new Client(cluster.clientOptions);
  await client.admin().createTopics([{ name: topic, partitions: 1 }]);
  await client.producer().send(topic, { value: "first order" });
  await client.admin().resetGroupOffsets(group, { to: "earliest", topics: [topic] });
  url = await urlOf(command);
});

afterAll(async () => {
  await command?.[Symbol.asyncDispose]();
  await cluster?.close();
});

test("the page needs no secret, and its session says what the cluster has", async () => {
  expect(await (await fetch(url)).text()).toContain("<title>Sordini</title>");
  expect(await sessionOf(url)).toMatchObject({
    cluster: { bootstrap: cluster.bootstrap, isSordini: !isKafka, hasSchemaRegistry: !isKafka },
  });
});

test.each([
  ["overview.health", "findings"],
  ["overview.size", "activeBrokers"],
  ["groups.list", group],
  ["topics.summaries", topic],
  ["topics.offsets", '"endOffset":1'],
  ["topics.sizes", "sizeBytes"],
  ["topics.configs", "retention.ms"],
  ["topics.groups", group],
  ["groups.describe", '"lag":1'],
  ["cluster.describe", "clusterId"],
  ["cluster.disks", "replicaCount"],
  ["cluster.configs", "num.partitions"],
  ["cluster.checkStop", "canStop"],
  ["cluster.quorum", '"state":"up"'],
  ["cluster.transactions", '"warnings":[]'],
  ["overview.transactions", '"warnings":[]'],
  ["moves.list", '"isBalancing":false'],
  ["security.authorizer", /^"(none|enforcing)"$/],
  ["security.users", /^\[/],
  ["security.quotas", /^\[/],
])("%s responds", async (name, expected) => {
  const response = await call(name, { topic, group, nodeId: cluster.nodes[0]?.nodeId });
  const text = await response.text();
  expect(text).toMatch(expected);
  expect(text).not.toContain("<code>");
  expect(response.status).toBe(200);
});

test.each([
  ["no secret", { "X-Sordini-Secret": "" }, 401],
  ["a wrong secret", { "X-Sordini-Secret": "0".repeat(64) }, 401],
  ["no console header", { "X-Sordini-Console": "" }, 403],
  ["the origin of another site", { Origin: "https://example.com" }, 403],
  ["the origin of another local port", { Origin: "http://127.0.0.1:1" }, 403],
  ["an opaque origin", { Origin: "null" }, 403],
])("a request with %s is refused", async (_, headers, status) => {
  expect((await call("topics.delete", { topic }, headers)).status).toBe(status);
  expect(await sessionOf(url, headers)).not.toHaveProperty("cluster");
  expect(await (await call("topics.list", {})).text()).toContain(topic);
});

test.each([
  [{ of: "lag", group }, /,1\]/],
  [{ of: "traffic", topic }, /recordsIn/],
])("the process keeps the history %j", async (query, expected) => {
  const read = async () => (await call("history.read", query)).text();
  await expect.poll(read, { interval: 500 }).toMatch(expected);
});

test("a request for another host name is refused, even with the secret", async () => {
  const headers = { ...headersOf(url), Host: `example.com:${url.port}` };
  const request = get(new URL("session", url), { headers });
  const [response] = (await once(request, "response")) as [IncomingMessage];
  expect(response.resume().statusCode).toBe(421);
});

test("the console listens on no other address", async () => {
  const signal = AbortSignal.timeout(2000);
  await expect(fetch(`http://127.0.0.2:${url.port}/ui/`, { signal })).rejects.toThrow(
    /fetch failed|timeout/,
  );
});

test("a port that is in use is reported", async () => {
  const result = await sordini(["console", "-b", cluster.bootstrap, "--port", url.port]);
  expect(result).toMatchObject({ exitCode: 1, stdout: "" });
  expect(result.stderr).toContain("choose another --port");
});

test("another run has its own secret and registry, and Ctrl-C ends it", async () => {
  const registry = ["--registry-url", "http://127.0.0.1:1"];
  await using other = new Sordini(["console", "-b", cluster.bootstrap, ...registry]);
  const otherUrl = await urlOf(other);
  expect(otherUrl.hash).not.toBe(url.hash);
  expect(await sessionOf(otherUrl)).toMatchObject({ cluster: { hasSchemaRegistry: true } });
  other.process.kill("SIGINT");
  expect((await other.finished).exitCode).toBe(0);
});

function urlOf(running: Sordini): Promise<URL> {
  const parse = () => {
    if (!running.stdout.endsWith("\n")) throw new Error(`No URL was printed: ${running.stderr}`);
    return new URL(running.stdout);
  };
  return vi.waitFor(parse, { timeout: 60_000 });
}

function headersOf({ hash, origin }: URL) {
  const secret = hash.replace("#secret=", "");
  return { Origin: origin, "X-Sordini-Console": "1", "X-Sordini-Secret": secret };
}

async function sessionOf(base: URL, overrides = {}): Promise<unknown> {
  const headers = { ...headersOf(base), ...overrides };
  return (await fetch(new URL("session", base), { headers })).json();
}

function call(name: string, input: object, overrides = {}): Promise<Response> {
  const headers = { ...headersOf(url), ...overrides };
  return fetch(new URL(`api/${name}`, url), {
    method: "POST",
    headers,
    body: JSON.stringify(input),
  });
}
