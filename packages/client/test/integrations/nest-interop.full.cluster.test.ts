import {
  type CallHandler,
  ParseIntPipe,
  UseFilters,
  UseGuards,
  UseInterceptors,
  UsePipes,
} from "@nestjs/common";
import {
  EventPattern,
  KafkaRetriableException,
  MessagePattern,
  RpcException,
  Transport,
} from "@nestjs/microservices";
import kafkajs from "kafkajs";
import { EMPTY, interval, map, of, take, throwError } from "rxjs";
import { kafkaVersion } from "@sordini/compat/test-cluster";
import { expect, test } from "vitest";
import { controller, emit, request, useNestApps } from "./nest-apps.ts";

const apps = useNestApps();

/** Returns a handler whose first attempt fails. */
function secondTime(action: (data: string) => unknown) {
  let attempts = 0;
  return (data: string) => {
    if (++attempts === 1) throw new KafkaRetriableException("Try again");
    return action(data);
  };
}

function shop(prefix: string, onEvent: (data: string) => unknown) {
  const on = (name: string) => MessagePattern(`${prefix}.${name}`, Transport.KAFKA);
  const wrap = {
    intercept: (_: unknown, next: CallHandler) => next.handle().pipe(map((sum) => ({ sum }))),
  };
  const integers = new ParseIntPipe();
  const parse = UsePipes({
    transform: (value, type) =>
      typeof value === "string" ? integers.transform(value, type) : value,
  });
  const results: Record<string, unknown> = {
    several: of("a", "b", "c"),
    spaced: interval(2).pipe(take(4)),
    empty: EMPTY,
    failure: throwError(() => new RpcException({ code: 7 })),
  };
  return {
    context: controller([on("context")], (value, context) => {
      const { key, headers, offset } = context.getMessage();
      return [value, key, headers?.["tags"], offset, context.getPartition()];
    }),
    results: controller([on("results")], (name) => results[name]),
    guarded: controller([on("guarded"), UseGuards({ canActivate: () => false })], () => "secret"),
    add: controller<number>(
      [on("add"), parse, UseInterceptors(wrap), UseFilters({ catch: () => of("filtered") })],
      (value) => value + 1,
    ),
    retried: controller(
      [on("retried")],
      secondTime((text) => text),
    ),
    event: controller([EventPattern(`${prefix}.event`, Transport.KAFKA)], secondTime(onEvent)),
  };
}

// The first row proves that the expectations are those of Nest's own transport.
test.each([
  ["nest", "nest"],
  ["nest", "sordini"],
  ["sordini", "nest"],
  ["sordini", "sordini"],
] as const)("a %s client works with a %s server", async (client, server) => {
  const prefix = `${client}-${server}`;
  const event = Promise.withResolvers<unknown>();
  const controllers = shop(prefix, event.resolve);
  const topics = Object.keys(controllers).map((name) => `${prefix}.${name}`);
  await apps.createTopics(topics.flatMap((topic) => [topic, `${topic}.reply`]));
  await apps[`${server}Server`](prefix, Object.values(controllers));
  const proxy = client === "nest" ? apps.nestProxy(prefix) : apps.sordiniProxy();
  for (const topic of topics) proxy.subscribeToResponseOf(topic);
  const call = (name: string, data?: unknown) => request(proxy, `${prefix}.${name}`, data);

  const message = { key: "k", value: { id: 1 }, headers: { tags: ["a", "b"] } };
  expect(await call("context", message)).toEqual([[{ id: 1 }, "k", ["a", "b"], "0", 0]]);
  expect(await call("results", "several")).toEqual(["a", "b", "c"]);
  expect(await call("results", "spaced")).toEqual(["0", "1", "2", "3"]);
  expect(await call("results", "empty")).toEqual([null]);
  expect(await call("results", "undefined")).toEqual([null]);
  await expect(call("results", "failure")).rejects.toEqual({ code: 7 });
  await expect(call("guarded")).rejects.toMatchObject({ message: "Forbidden resource" });
  expect(await call("add", 41)).toEqual([{ sum: 42 }]);
  expect(await call("add", "many")).toEqual(["filtered"]);
  expect(await call("retried")).toEqual(["x"]);
  await emit(proxy, `${prefix}.event`, { id: 2 });
  expect(await event.promise).toEqual({ id: 2 });
});

test.each([
  ["default", {}],
  ["legacy", { createPartitioner: kafkajs.Partitioners.LegacyPartitioner }],
])(
  "keys keep their partitions with the %s partitioner",
  async (topic, producer: kafkajs.ProducerConfig) => {
    await apps.createTopics([topic], 7);
    const { createPartitioner } = producer;
    const keys = ["", "a", "ab", "abc", "order-12345", "größe-€", 42, { id: 1 }, Buffer.of(0, 255)];
    const proxies = [apps.nestProxy(topic, createPartitioner), apps.sordiniProxy({ producer })];
    for (const key of keys) {
      const [theirs, ours] = await Promise.all(
        proxies.map((proxy) => emit(proxy, topic, { key, value: "x" })),
      );
      expect(ours?.[0]?.partition).toBe(theirs?.[0]?.partition);
    }
  },
);

test("a server continues at the offsets of Nest's transport", async () => {
  await apps.createTopics(["moved"]);
  const seen: string[] = [];
  const controllers = [controller([EventPattern("moved")], (text) => seen.push(text))];
  const proxy = apps.sordiniProxy();
  const old = await apps.nestServer("moved", controllers);
  await emit(proxy, "moved", "before");
  await expect.poll(() => seen).toEqual(["before"]);
  await old.close();
  await emit(proxy, "moved", "between");
  await apps.sordiniServer("moved", controllers);
  await expect.poll(() => seen).toEqual(["before", "between"]);
});

test("clients that share a partition get every reply in a rollout and a rollback", async () => {
  await apps.createTopics(["roll"], 4);
  await apps.createTopics(["roll.reply"]);
  const active = new Set<string>();
  const start = (kind: "nest" | "sordini") =>
    apps[`${kind}Server`]("roll", [
      controller([MessagePattern("roll")], (text) => {
        active.add(kind);
        return text;
      }),
    ]);
  const expectActive = (...kinds: string[]) => {
    active.clear();
    return expect.poll(() => active, { timeout: 60_000 }).toEqual(new Set(kinds));
  };
  const old = await start("nest");
  const stop = new AbortController();
  const proxies = [apps.nestProxy("roll"), ...[1, 2, 3].map(() => apps.sordiniProxy())];
  const loops = proxies.map(async (proxy, index) => {
    proxy.subscribeToResponseOf("roll");
    for (let count = 0; !stop.signal.aborted; count++) {
      const value = `${index}-${count}`;
      expect(await request(proxy, "roll", { key: value, value })).toEqual([value]);
    }
  });
  const deploy = async () => {
    await expectActive("nest");
    const next = await start("sordini");
    await expectActive("nest", "sordini");
    await old.close();
    await expectActive("sordini");
    await start("nest");
    await expectActive("nest", "sordini");
    await next.close();
    await expectActive("nest");
  };
  await Promise.all([...loops, deploy().finally(() => stop.abort())]);
}, 180_000);

test.each([
  { name: "unset", consumer: {}, requests: ["after"] },
  { name: "earliest", consumer: { from: "earliest" }, requests: ["before", "after"] },
] as const)("from $name, a new group gets all events, and the requests $requests", async (row) => {
  const { createTopics, sordiniProxy, sordiniServer } = apps;
  const [event, call] = [`event-${row.name}`, `call-${row.name}`];
  await createTopics([event, call]);
  const [events, requests]: [string[], string[]] = [[], []];
  for (const topic of [event, call]) await emit(sordiniProxy(), topic, "before");
  const handlers = [
    controller([EventPattern(event)], (text) => events.push(text)),
    controller([MessagePattern(call)], (text) => requests.push(text)),
  ];
  await sordiniServer(event, handlers, { consumer: row.consumer });
  for (const topic of [event, call]) await emit(sordiniProxy(), topic, "after");
  await expect.poll(() => events).toEqual(["before", "after"]);
  await expect.poll(() => requests).toEqual(row.requests);
});

test("a new group gets an event sent after listen, however late it is assigned", async () => {
  const { sdk, createTopics, sordiniProxy, sordiniServer } = apps;
  await createTopics(["early"]);
  await emit(sordiniProxy(), "early", "before");
  await using holder = sdk().consumer({ group: "early-server", autoCommitMs: false });
  const holding = holder.run("early", () => {});
  await expect.poll(() => holder.assignment).toHaveLength(1);
  const seen: string[] = [];
  const handlers = [controller([EventPattern("early")], (text) => seen.push(text))];
  await sordiniServer("early", handlers, { consumer: { from: "latest" } });
  await emit(sordiniProxy(), "early", "after");
  await holder.close();
  await holding;
  await expect.poll(() => seen).toEqual(["after"]);
});

// Kafka 3 does not offer the consumer protocol of KIP-848 by default.
const groupProtocols = (["consumer", "classic"] as const).filter(
  (protocol) => protocol === "classic" || !kafkaVersion?.startsWith("3."),
);

test.each(groupProtocols)(
  "a later instance of a new %s group gets an event sent after the first listen",
  async (groupProtocol) => {
    const { sdk, createTopics, sordiniProxy, sordiniServer } = apps;
    const topic = `handover-${groupProtocol}`;
    await createTopics([topic]);
    await emit(sordiniProxy(), topic, "before");
    const consumer = { groupProtocol, autoCommitMs: false, from: "latest" } as const;
    await using holder = sdk().consumer({ ...consumer, group: `${topic}-server` });
    const holding = holder.run(topic, () => {});
    await expect.poll(() => holder.assignment).toHaveLength(1);
    const seen: string[] = [];
    const handlers = [controller([EventPattern(topic)], (text) => seen.push(text))];
    const first = await sordiniServer(topic, handlers, { consumer });
    await Promise.all([first.close(), holder.close(), holding]);
    await emit(sordiniProxy(), topic, "after");
    await sordiniServer(topic, handlers, { consumer });
    await expect.poll(() => seen).toEqual(["after"]);
  },
);
