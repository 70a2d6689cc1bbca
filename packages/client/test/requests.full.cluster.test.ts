import { AsyncLocalStorage } from "node:async_hooks";
import { execFile } from "node:child_process";
import { subscribe, unsubscribe } from "node:diagnostics_channel";
import { promisify } from "node:util";
import { isKafka, startCluster, type TestCluster } from "@sordini/compat/test-cluster";
import { afterAll, beforeAll, expect, expectTypeOf, onTestFinished, test } from "vitest";
import { Client, type SendEvent, string } from "../src/index.ts";
import { avro } from "../src/serdes/avro.ts";

const commands = { name: "commands", value: string } as const;
const answers = { name: "answers", value: string } as const;
let cluster: TestCluster;
let responder: Client;

beforeAll(async () => {
  cluster = await startCluster({ brokers: 1, secure: true });
  responder = new Client(cluster.clientOptions);
  await responder.admin().createTopics(["commands", "answers", "typed"].map((name) => ({ name })));
  const producer = responder.producer();
  void responder
    .consumer({ group: "responder" })
    .run(commands, ({ value, headers }) =>
      value === "typed"
        ? producer.send({ name: "typed", value: avro("int") }, { value: 7, headers })
        : producer.send(answers, { value, headers }),
    );
});

afterAll(async () => {
  await responder.close();
  await cluster.close();
});

test("a script that awaits one request and closes its client exits", async () => {
  const script = `import { Client } from "@sordini/client";
    await using client = new Client(JSON.parse(process.argv[1]));
    const { value } = await client.request("commands", { value: "hello" }, { answers: "answers" });
    console.log(String(value), process.getActiveResourcesInfo().length > 0);
    await client.close();
    await new Promise(setImmediate);
    console.log(process.getActiveResourcesInfo().includes("Timeout"));`;
  const args = ["--input-type=module", "-e", script, JSON.stringify(cluster.clientOptions)];
  const { stdout } = await promisify(execFile)(process.execPath, args, {
    cwd: import.meta.dirname,
  });
  expect(stdout).toBe("hello true\nfalse\n");
});

test.skipIf(isKafka)(
  "an answer has the type of its topic, whose schema is loaded for it",
  async () => {
    await using client = new Client(cluster.clientOptions);
    const typed = { name: "typed", value: avro("int") } as const;
    const { value } = await client.request(commands, { value: "typed" }, { answers: typed });
    expectTypeOf(value).toEqualTypeOf<number | null>();
    expect(value).toBe(7);
  },
);

test("a caller needs no group, and sends nothing if it may not describe the answers", async () => {
  const ask = async (name: string, consume: string[]) => {
    const user = await cluster.security.createUser(name, { produce: [commands.name], consume });
    await using client = new Client(user.clientOptions);
    return await client.request(commands, { value: name }, { answers });
  };
  expect((await ask("allowed", [answers.name])).value).toBe("allowed");
  await expect(ask("denied", [])).rejects.toMatchObject({
    code: "TOPIC_AUTHORIZATION_FAILED",
    message: expect.stringContaining("The command was not sent."),
  });
});

test("a command that waits for the reader is traced in the context of its own call", async () => {
  const trace = new AsyncLocalStorage<string>();
  const onSend = (event: unknown) => {
    const { topic, addedHeaders } = event as SendEvent;
    if (topic === commands.name) addedHeaders["trace"] = trace.getStore() ?? "";
  };
  subscribe("tracing:sordini:send:start", onSend);
  onTestFinished(() => void unsubscribe("tracing:sordini:send:start", onSend));
  await using client = new Client(cluster.clientOptions);
  const got = await Promise.all(
    ["a", "b"].map((value) =>
      trace.run(value, () => client.request(commands, { value }, { answers })),
    ),
  );
  expect(got.map(({ headers }) => headers.get("trace"))).toEqual(["a", "b"]);
});
