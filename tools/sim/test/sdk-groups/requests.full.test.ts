import { json, string } from "@sordini/client";
import { expect, test } from "vitest";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { type GroupFixture, type Order, orders, withCluster } from "./fixture.ts";

const answers = { name: "answers", key: string, value: string } as const;
const idHeader = "sordini.request.id";

function newClient({ small }: GroupFixture) {
  return createSdk(small.cluster, small.cluster.newClient());
}

function answerTo({ key, value, headers }: Order) {
  return { key, value: `re ${value}`, headers };
}

/** Creates `answers`, and answers each command with what `respond` returns. */
async function serve(f: GroupFixture, respond: (command: Order) => unknown = answerTo) {
  await f.create(answers.name, 3);
  const client = newClient(f);
  const producer = client.producer();
  void client.consumer({ group: "responder" }).run(orders, async (command) => {
    f.seen.push(command.value);
    const answer = await respond(command);
    if (answer) await producer.send(answers, answer as ReturnType<typeof answerTo>);
  });
  return client;
}

function ask(client: GroupFixture["sdk"], value: string, options = {}) {
  return client.request(orders, { key: value, value }, { answers, ...options });
}

test(
  "each of several callers gets its own answers, from its first call on",
  withCluster(1, async (f) => {
    await serve(f);
    const callers = [f.sdk, newClient(f)];
    const values = Array.from({ length: 20 }, (_, n) => `${n}`);
    const got = await Promise.all(values.map((value, n) => ask(callers[n % 2]!, value)));
    expect(got.map(({ value }) => value)).toEqual(values.map((value) => `re ${value}`));
    expect(new Set(got.map(({ partition }) => partition)).size).toBe(3);
    const even = (value: string | null) => Number(value) % 2 === 0;
    expect(f.seen.filter(even)).toEqual(values.filter(even));
  }),
);

test(
  "an aborted answer is ignored",
  withCluster(1, async (f) => {
    await f.create(answers.name);
    const aborting = newClient(f).producer({ transactionalId: "aborting" });
    void f.service().consumer.run(
      orders,
      async (command, { tx }) => {
        const other = await aborting.transaction();
        await other.send(answers, { ...answerTo(command), value: "aborted" });
        await f.process.sleep(500);
        await other.abort();
        tx.send(answers, answerTo(command));
      },
      { transactionalId: "responder" },
    );
    const { value, offset } = await ask(f.sdk, "a");
    expect(value).toBe("re a");
    expect(offset).toBeGreaterThan(0);
  }),
);

test(
  "a command that is built from another gets one new id, and both are answered",
  withCluster(1, async (f) => {
    await f.create("inner");
    const inner = { ...orders, name: "inner" };
    const ids: unknown[] = [];
    const responder = await serve(f, async (command) => {
      ids.push(...command.headers.getAll(idHeader).map(String));
      const { value } = await responder.request(inner, command, { answers });
      return { ...answerTo(command), value: `outer ${value}` };
    });
    void responder.consumer({ group: "inner" }).run(inner, async (command) => {
      ids.push(...command.headers.getAll(idHeader).map(String));
      await responder.producer().send(answers, answerTo(command));
    });
    const answer = await f.sdk.request(orders, { value: "a", headers: { h: "1" } }, { answers });
    expect([answer.value, answer.headers.get("h")]).toEqual(["outer re a", "1"]);
    expect([ids.length, new Set(ids).size]).toEqual([2, 2]);
  }),
);

test(
  "only a call's own answer is decoded, and a bad one affects no other call",
  withCluster(1, async (f) => {
    await serve(f, (command) => ({ ...command, value: command.key === "" ? null : command.key }));
    const decoded: string[] = [];
    const deserialize = (bytes: Uint8Array): unknown => {
      decoded.push(String(bytes));
      return JSON.parse(String(bytes));
    };
    const typed = { answers: { name: answers.name, value: { ...string, deserialize } } };
    const [bad, tombstone, good] = await Promise.all([
      ...["{", "", "1"].map((value) => ask(f.sdk, value, typed)),
      ask(newClient(f), "2"),
    ]);
    expect(() => bad?.value).toThrow(/Cannot deserialize the value of answers-/);
    expect([tombstone?.value, good?.value, decoded]).toEqual([null, 1, ["{", "1"]]);
  }),
);

test(
  "a command is serialized when the call is made",
  withCluster(1, async (f) => {
    await serve(f);
    const value = { n: 1 };
    const answer = f.sdk.request({ name: orders.name, value: json() }, { value }, { answers });
    value.n = 2;
    expect((await answer).value).toBe('re {"n":1}');
  }),
);

test(
  "an error says whether the command may still run",
  withCluster(1, async (f) => {
    await expect(ask(f.sdk, "early", { timeoutMs: 100 })).rejects.toMatchObject({
      name: "TimeoutError",
      message: expect.stringMatching(/within 0.1 s. The command was not sent.$/),
    });
    await expect(ask(f.sdk, "missing")).rejects.toMatchObject({
      code: "UNKNOWN_TOPIC_OR_PARTITION",
      message: expect.stringMatching(/"answers".*The command was not sent.$/),
    });
    await serve(f, () => null);
    await expect(ask(f.sdk, "late", { timeoutMs: 5_000 })).rejects.toThrow(
      'A request to "orders" got no answer in "answers" within 5.0 s. ' +
        "The command was stored, and may still run.",
    );
    expect(f.seen).toEqual(["late"]);
    const aborting = new AbortController();
    const aborted = ask(f.sdk, "aborted", { signal: aborting.signal });
    aborting.abort(new Error("Stop"));
    await expect(aborted).rejects.toThrow("Stop");
    const closed = ask(f.sdk, "closed").catch((error: unknown) => error);
    await f.sdk.close();
    expect(await closed).toMatchObject({
      code: "CLIENT_CLOSED",
      message: expect.stringContaining("may still run"),
    });
    await expect(ask(f.sdk, "after")).rejects.toMatchObject({ code: "CLIENT_CLOSED" });
  }),
);

test(
  "invalid calls are refused",
  withCluster(1, async (f) => {
    await f.create(answers.name);
    await expect(ask(f.sdk, "a", { answers: orders })).rejects.toThrow("answers must not be the");
    await expect(ask(f.sdk, "a", { answers: undefined })).rejects.toThrow("Missing option answers");
    await expect(ask(f.sdk, "a", { timeoutMs: 0 })).rejects.toThrow("timeoutMs must be");
    await expect(ask(f.sdk, "a", { timeout: 1 })).rejects.toThrow("timeoutMs");
    await expect(ask(f.sdk, 1 as never)).rejects.toMatchObject({ name: "SerializationError" });
    await expect(f.sdk.request("missing", { value: "a" }, { answers })).rejects.toMatchObject({
      code: "UNKNOWN_TOPIC_OR_PARTITION",
      topic: "missing",
    });
  }),
);

test(
  "a handler's request is still answered while its client closes",
  withCluster(1, async (f) => {
    await serve(f);
    await f.create("work");
    await f.sdk.producer().send("work", { value: "" });
    const client = newClient(f);
    let closing: Promise<void> | undefined;
    let value: string | null = null;
    await client.consumer({ group: "worker" }).run("work", async () => {
      closing = client.close();
      ({ value } = await ask(client, "a"));
    });
    await closing;
    expect(value).toBe("re a");
  }),
);

test(
  "answers are found in an added partition, and in a recreated topic",
  withCluster(1, async (f) => {
    await serve(f, () => null);
    const admin = newClient(f).admin();
    const commands = newClient(f).consumer({ from: "earliest" }).subscribe(orders);
    const answerIn = async (partition: number) => {
      const command = (await commands.next()).value as Order;
      await using responder = newClient(f);
      await responder.producer().send(answers, { ...answerTo(command), partition });
    };
    const added = ask(f.sdk, "a");
    await f.until(() => f.seen.length === 1);
    await admin.createPartitions([{ name: answers.name, count: 4 }]);
    await answerIn(3);
    expect(await added).toMatchObject({ partition: 3, value: "re a" });

    await admin.deleteTopics([answers.name]);
    await f.create(answers.name);
    const [recreated] = await Promise.all([ask(f.sdk, "b"), answerIn(0)]);
    expect(recreated.value).toBe("re b");

    const waiting = ask(f.sdk, "c").catch((error: unknown) => error);
    await commands.next();
    await admin.deleteTopics([answers.name]);
    expect(await waiting).toMatchObject({
      code: expect.stringMatching(/^UNKNOWN_TOPIC/),
      message: expect.stringContaining("may still run"),
    });
    await f.create(answers.name);
    const [restarted] = await Promise.all([ask(f.sdk, "d"), answerIn(0)]);
    expect(restarted.value).toBe("re d");
  }),
);

test(
  "calls are answered although a leader dies, also if their reader starts only then",
  withCluster(3, async (f) => {
    await serve(f);
    await ask(f.sdk, "first");
    const [described] = await f.sdk.admin().describeTopics([answers.name]);
    const values = Array.from({ length: 12 }, (_, n) => `${n}`);
    const callers = [f.sdk, newClient(f)];
    const calls = values.map((value, n) => ask(callers[n % 2]!, value));
    f.small.cluster.kill(f.small.cluster.node(described!.partitions[0]!.leader!));
    const got = await Promise.all(calls);
    expect(got.map(({ value }) => value)).toEqual(values.map((value) => `re ${value}`));
  }),
);
