import {
  EventPattern,
  type KafkaContext,
  KafkaRetriableException,
  MessagePattern,
} from "@nestjs/microservices";
import { startRegistry } from "@sordini/compat/test-cluster";
import { concat, NEVER, of, Subject } from "rxjs";
import { expect, onTestFinished, test } from "vitest";
import { json, RetryAfter, TimeoutError } from "../../src/index.ts";
import { SordiniClientProxy, SordiniServer } from "../../src/integrations/nestjs.ts";
import { avro } from "../../src/serdes/avro.ts";
import { controller, emit, request, useNestApps } from "./nest-apps.ts";

const { sdk, clientOptions, createTopics, sordiniServer, sordiniProxy } = useNestApps();

function fail(): never {
  throw new Error("The database is down");
}

async function committed(topic: string) {
  await using consumer = sdk().consumer({ group: `${topic}-server` });
  return (await consumer.committed([{ topic, partition: 0 }]))[0]?.offset;
}

test("missing topics are created, and several clients share a reply partition", async () => {
  await sordiniServer("echo", [controller([MessagePattern("echo")], (text) => text)]);
  const replies = ["a", "b", "c"].map((text) => request(sordiniProxy(), "echo", text));
  expect(await Promise.all(replies)).toEqual([["a"], ["b"], ["c"]]);
});

test("handlers and clients take typed topics, and an invalid record is a dead letter", async () => {
  const registry = await startRegistry();
  onTestFinished(() => registry.close());
  const client = { ...clientOptions(), ...registry.clientOptions };
  const events = { name: "typed", key: json<number>(), value: avro("long") };
  const doubles = { name: "doubles", value: avro("int") };
  await createTopics(["typed", "typed.dead"]);
  const seen: unknown[] = [];
  const controllers = [
    controller([EventPattern(events)], (value, context) =>
      seen.push(context.getMessage().key, value),
    ),
    controller<number>([MessagePattern(doubles)], (n) => ({ n: n + n })),
  ];
  const run = { deadLetter: "typed.dead", retry: { attempts: 1 } };
  await sordiniServer("typed", controllers, { client, run });
  const proxy = sordiniProxy({ client });
  await emit(proxy, events.name, "invalid");
  await expect(emit(proxy, events, "invalid")).rejects.toThrow("Cannot serialize the value");
  await emit(proxy, events, { key: 7, value: 2n ** 60n });
  await expect.poll(() => seen).toEqual([7, 2n ** 60n]);
  expect(await request(proxy, doubles, 21)).toEqual([{ n: 42 }]);
  await expect
    .poll(() => sdk().admin().listOffsets(["typed.dead"], "latest"))
    .toMatchObject([{ offset: 1 }]);
});

test("an invalid record does not stop a server that has no dead-letter topic", async () => {
  const errors: unknown[] = [];
  const strict = controller([EventPattern({ name: "strict", value: json() })], () => {});
  await sordiniServer("strict", [strict], { run: { onError: (error) => void errors.push(error) } });
  await emit(sordiniProxy(), "strict", "invalid");
  await expect.poll(() => String(errors[1])).toContain("run.deadLetter");
});

test("a shutdown finishes a running handler and its replies, and commits", async () => {
  const values = new Subject<string>();
  const app = await sordiniServer("slow", [controller([MessagePattern("slow")], () => values)]);
  const replies = request(sordiniProxy(), "slow");
  await expect.poll(() => values.observed).toBe(true);
  const closed = app.close();
  values.next("first");
  await expect.poll(() => committed("slow")).toBe(1);
  values.next("last");
  values.complete();
  await closed;
  expect(await replies).toEqual(["first", "last"]);
});

test("an endless stream holds no partition, and fails after the grace period", async () => {
  const endless = controller([MessagePattern("endless")], (text) =>
    text === "x" ? concat(of(text), NEVER) : text,
  );
  const app = await sordiniServer("endless", [endless], { gracePeriod: 0 });
  const proxy = sordiniProxy();
  const failure = request(proxy, "endless").catch((error: unknown) => error);
  expect(await request(proxy, "endless", "next")).toEqual(["next"]);
  await app.close();
  expect(await failure).toMatchObject({ message: "The server shut down before its last reply" });
});

test("a reply that cannot be sent fails its request", async () => {
  await sordiniServer("gap", [controller([MessagePattern("gap")], () => of("a", { n: 1n }, "c"))]);
  await expect(request(sordiniProxy(), "gap")).rejects.toMatchObject({ status: "error" });
});

test("a request ends by timeout, unsubscribe or close, and keeps no timer", async () => {
  await expect(request(sordiniProxy({ replyTimeoutMs: 20 }), "void")).rejects.toThrow(TimeoutError);
  const timers = () => process.getActiveResourcesInfo().filter((name) => name === "Timeout").length;
  const proxy = sordiniProxy();
  const limit = timers() + 100;
  const pending = request(proxy, "void").catch((error: unknown) => error);
  const abandoned = Array.from({ length: 200 }, () => proxy.send("void", "x").subscribe());
  await expect.poll(timers).toBeGreaterThan(limit);
  for (const subscription of abandoned) subscription.unsubscribe();
  expect(timers()).toBeLessThan(limit);
  await proxy.close();
  expect(await pending).toMatchObject({ code: "CLIENT_CLOSED" });
});

test("close waits for emitted events, and the proxy can be used again", async () => {
  const proxy = sordiniProxy();
  proxy.emitBatch("flushed", { messages: ["a", "b"] });
  await proxy.close();
  expect(await emit(proxy, "flushed", "c")).toMatchObject([{ baseOffset: "2" }]);
});

test("a handler can pause its topic and commit through its context", async () => {
  const contexts: KafkaContext[] = [];
  const topic = "manual";
  const manual = controller([EventPattern(topic)], (_, context) => {
    const consumer = context.getConsumer();
    if (contexts.push(context) > 1)
      return consumer.commitOffsets([{ topic, partition: 0, offset: "1" }]);
    consumer.pause([{ topic }]);
    return fail();
  });
  const other = controller([MessagePattern("other")], () => contexts.length);
  const run = { retry: { attempts: 2, backoffMs: 0 } };
  await sordiniServer(topic, [manual, other], { consumer: { autoCommitMs: false }, run });
  const proxy = sordiniProxy();
  await emit(proxy, topic, "x");
  await expect
    .poll(() => contexts[0]?.getConsumer().paused())
    .toEqual([{ topic, partitions: [0] }]);
  expect(await request(proxy, "other")).toEqual(["1"]);
  contexts[0]?.getConsumer().resume([{ topic }]);
  await expect.poll(() => committed(topic)).toBe(1);
});

test.each([EventPattern, MessagePattern])(
  "a RetryAfter pauses all handlers (%#)",
  async (pattern) => {
    const topic = pattern === EventPattern ? "limited-event" : "limited-request";
    const calls: number[] = [];
    const limited = controller([pattern(topic)], () => {
      if (calls.push(performance.now()) > 1) return "done";
      throw new KafkaRetriableException(new RetryAfter(500, { pause: true }));
    });
    const other = controller([MessagePattern(`${topic}-other`)], () => ({ ms: performance.now() }));
    await sordiniServer(topic, [limited, other], { run: { retry: { attempts: 1 } } });
    const proxy = sordiniProxy();
    await request(proxy, `${topic}-other`);
    const sent = pattern === EventPattern ? emit(proxy, topic, "x") : request(proxy, topic);
    await expect.poll(() => calls).not.toEqual([]);
    const [reply] = (await request(proxy, `${topic}-other`)) as [{ ms: number }];
    expect(reply.ms - calls[0]!).toBeGreaterThanOrEqual(500);
    await sent;
    await expect.poll(() => calls).toHaveLength(2);
  },
);

test("an event's last failure makes a dead letter, or else stops the consumer", async () => {
  await createTopics(["bad", "dead"]);
  const { promise, resolve: onConsumerError } = Promise.withResolvers<Error>();
  const bad = [controller([EventPattern("bad")], fail)];
  const retry = { attempts: 1 };
  await sordiniServer("stops", bad, { run: { retry }, onConsumerError });
  await sordiniServer("continues", bad, { run: { retry, deadLetter: "dead" } });
  await emit(sordiniProxy(), "bad", "x");
  expect((await promise).message).toBe('The consumer of group "stops-server" has stopped');
  await using consumer = sdk().consumer({ from: "earliest" });
  const { value: letter } = await consumer.subscribe("dead").next();
  expect(letter.headers.get("sordini.dead-letter.message")).toContain("Internal server error");
});

test("a start without its topic fails, and a proxy recovers when the topic exists", async () => {
  const strict = { autoCreateTopics: false, topicTimeoutMs: 20 };
  const late = [controller([MessagePattern("late")], (text) => text)];
  const proxy = sordiniProxy({ producer: strict });
  proxy.subscribeToResponseOf("late");
  await expect(sordiniServer("late", late, { consumer: strict })).rejects.toThrow("late");
  await expect(proxy.connect()).rejects.toThrow("late.reply");
  await createTopics(["late", "late.reply"]);
  await sordiniServer("late", late);
  expect(await request(proxy, "late")).toEqual(["x"]);
});

test("options of Nest's transport are refused with their replacement", () => {
  const client = { bootstrap: "localhost:9092" };
  const server = (options: object) => () => new SordiniServer({ client, ...options });
  expect(server({ client: { brokers: [] } })).toThrow("bootstrap");
  expect(server({ subscribe: { fromBeginning: true } })).toThrow("a new group gets all events");
  expect(server({ consumer: { group: "billing" } })).toThrow("groupId");
  expect(() => new SordiniClientProxy({ client, consumer: {} } as never)).toThrow(
    "without a group",
  );
});
