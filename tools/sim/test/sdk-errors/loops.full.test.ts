// Runs each kind of long-running loop through each kind of passing fault (docs/sdk/errors.md).

import { errorCode } from "@sordini/base";
import { NonRetriableError } from "@sordini/client";
import { ConnectError } from "@sordini/security";
import { topology } from "@sordini/streams";
import { planOf } from "@sordini/streams/internal";
import "@sordini/security/sasl-client"; // The SDK loads it lazily, which takes real time.
import { describe, expect, test } from "vitest";
import { SmallCluster } from "../cluster/small-cluster.ts";
import { GroupFixture, orders } from "../sdk-groups/fixture.ts";
import { start } from "../streams/instance-fixture.ts";
import { FaultyClient } from "./faulty-client.ts";

/** Runs until it fails. It passes each value of `orders` to `f.seen` or to the topic `output`. */
type Loop = (client: FaultyClient, f: GroupFixture) => Promise<unknown>;

const output = { ...orders, name: "output" } as const;
const member = { group: "g", from: "earliest" } as const;

const iterator: Loop = async ({ sdk }, { seen }) => {
  for await (const { value } of sdk.consumer({ from: "earliest" }).subscribe(orders))
    seen.push(value);
};
const run: Loop = ({ sdk }, { seen }) =>
  sdk.consumer(member).run(orders, ({ value }) => seen.push(value));
const deadLetters: Loop = ({ sdk }) =>
  sdk
    .consumer(member)
    .run(orders, () => Promise.reject(new NonRetriableError("bad")), { deadLetter: output.name });
const exactlyOnce: Loop = ({ sdk }) =>
  sdk
    .consumer(member)
    .run(orders, ({ value }, { tx }) => tx.send(output, { value }), { transactionalId: "t" });
const worker: Loop = ({ sdk, process }, { seen }) =>
  sdk.queue(orders, { group: "g" }).run(
    async ({ value }) => {
      await process.sleep(500);
      seen.push(value);
    },
    { concurrency: 4 },
  );
const app: Loop = async ({ sdk: client, process, logger }, f) => {
  const copier = topology("g", ({ stream }) => {
    const input = stream(orders);
    input.keyBy("by-value", (value) => value).count("counts");
    input.to(output);
  });
  const options = { plan: planOf(copier), client, clock: process, timers: process, logger };
  return (await start(f, "a", options)).app.stopped;
};

const loops = [
  { name: "an iterator", loop: iterator, isExact: true, api: "Fetch" },
  { name: "run", loop: run, api: "OffsetFetch" },
  { name: "run on Kafka 3", loop: run, isKafka3: true, api: "SyncGroup" },
  { name: "run with dead letters", loop: deadLetters, api: "Produce" },
  { name: "an exactly-once run", loop: exactlyOnce, isExact: true, api: "EndTxn" },
  {
    name: "an exactly-once run on Kafka 3",
    loop: exactlyOnce,
    isExact: true,
    isKafka3: true,
    api: "AddOffsetsToTxn",
  },
  { name: "a queue worker", loop: worker, api: "ShareFetch" },
  { name: "a Streams app", loop: app, isExact: true, api: "DescribeConfigs" },
];

const dayMs = "86400000";
/** The simulator's own settings are made for runs of a few seconds. */
const configs = {
  "group.consumer.session.timeout.ms": "10000",
  "offsets.retention.check.interval.ms": dayMs,
  "transactional.id.expiration.ms": "10000",
  "sordini.log.scrubber.backoff.ms": dayMs,
  "log.cleaner.backoff.ms": dayMs,
  "log.roll.ms": dayMs,
  "log.message.timestamp.before.max.ms": dayMs,
};

/** Starts a loop in a new cluster. */
async function setUp(loop: Loop, options: ConstructorParameters<typeof FaultyClient>[1] = {}) {
  const small = await SmallCluster.started({ configs });
  const f = new GroupFixture(small, 1);
  const client = new FaultyClient(small.cluster, options);
  const state = { sent: 0, ended: null as Error | null };
  /** Each login awaits an import, which needs the real event loop. */
  const pass = async (ms: number) => {
    await small.pass(ms);
    await new Promise(setImmediate);
  };
  const until = async (condition: () => boolean) => {
    for (let ms = 0; ms < 300_000 && !condition() && !state.ended; ms += 250) await pass(250);
    if (state.ended) throw state.ended;
    if (!condition()) throw new Error(`The loop is stuck: ${client.warnings.slice(-5).join()}`);
  };
  const settle = async (action: Promise<unknown>) => {
    let isDone = false;
    await Promise.all([action.finally(() => (isDone = true)), until(() => isDone)]);
  };
  await settle(Promise.all([f.create(orders.name), f.create(output.name)]));
  const end = (error: unknown) =>
    (state.ended = (error as Error | undefined) ?? new Error("The loop has returned"));
  const readOutput = async () => {
    for await (const { value } of f.sdk.consumer({ from: "earliest" }).subscribe(output))
      f.seen.push(value);
  };
  readOutput().catch(end);
  loop(client, f).then(end, end);
  const send = () => settle(f.send(1).then(() => state.sent++));
  /** Sends one more record, and waits until the loop has processed all. */
  const roundTrip = async () => {
    await send();
    await until(() => new Set(f.seen).size === state.sent);
  };
  const repeats = () => f.seen.length - state.sent;
  return { client, pass, settle, send, roundTrip, repeats };
}

describe.each(loops)("$name", ({ loop, isExact, isKafka3 = false, api }) => {
  test.each([
    ["UNKNOWN_SERVER_ERROR", -1],
    ["an unknown code", 9_999],
    ["an unlisted code", errorCode("BROKER_NOT_AVAILABLE")],
    ["a retriable code", errorCode("REQUEST_TIMED_OUT")],
  ])("survives %s in each error field of each response", async (kind, code) => {
    const { client, pass, roundTrip, repeats } = await setUp(loop, { isKafka3 });
    await roundTrip();
    const counts = new Map<string, number>();
    client.errorFor = (field) => {
      const count = counts.get(field) ?? 0;
      counts.set(field, count + 1);
      return count < 2 ? code : 0;
    };
    await roundTrip();
    await pass(3_000);
    // The loop loses its membership, so that it repeats the requests of its start.
    client.disconnect(new ConnectError(null, "getaddrinfo EAI_AGAIN"));
    await pass(12_000);
    client.connectError = null;
    await roundTrip();
    await pass(3_000);
    await roundTrip();
    expect([...counts.keys()].map((field) => field.split(".")[0])).toContain(api);
    expect(client.warnings.join()).toContain(
      kind === "a retriable code" ? "is blocked" : "unexpected error",
    );
    expect(repeats()).toBeLessThanOrEqual(isExact ? 0 : Infinity);
  });

  test("starts despite an unexpected error in each error field", async () => {
    const { client, roundTrip } = await setUp(loop, { isKafka3 });
    client.errorFor = oncePerField();
    await expect(roundTrip()).resolves.toBeUndefined();
  });

  test("ends when it loses a permission", async () => {
    const { client, roundTrip } = await setUp(loop, { isKafka3 });
    await roundTrip();
    const code = "TOPIC_AUTHORIZATION_FAILED";
    client.errorFor = (field) =>
      /^(Share)?Fetch.*partitions.errorCode/.test(field) ? errorCode(code) : 0;
    await expect(roundTrip()).rejects.toMatchObject({ code });
  });
});

function oncePerField(): FaultyClient["errorFor"] {
  // Current versions do not encode these two fields, which would spare the first response.
  const failed = new Set(["FindCoordinator.errorCode", "OffsetFetch.errorCode"]);
  return (field) => {
    if (failed.has(field)) return 0;
    failed.add(field);
    return errorCode("UNKNOWN_SERVER_ERROR");
  };
}

test('a member starts at "latest" despite unexpected errors', async () => {
  const assigned = Promise.withResolvers<void>();
  const options = { group: "g", from: "latest", onAssigned: () => assigned.resolve() } as const;
  const { client, settle } = await setUp(({ sdk }) => sdk.consumer(options).run(orders, () => {}));
  client.errorFor = oncePerField();
  await expect(settle(assigned.promise)).resolves.toBeUndefined();
});

test("the start of a Streams app fails if an unexpected error lasts", async () => {
  const { client, roundTrip } = await setUp(app);
  const code = "UNKNOWN_SERVER_ERROR";
  client.errorFor = (field) => (field.startsWith("DescribeConfigs") ? errorCode(code) : 0);
  await expect(roundTrip()).rejects.toMatchObject({ code });
});

test.each([
  { name: "run with dead letters", loop: deadLetters },
  { name: "an exactly-once run", loop: exactlyOnce },
])("$name does not flood the log while its writes fail", async ({ loop }) => {
  const { client, pass, send, roundTrip } = await setUp(loop);
  await roundTrip();
  client.errorFor = (field) => (field.startsWith("Produce") ? -1 : 0);
  await send();
  await pass(20_000);
  expect(client.warnings.length).toBeLessThan(50);
});

const secretFailures = {
  throws: (): never => {
    throw new Error("the vault is sealed");
  },
  rejects: () => Promise.reject(new Error("the vault is sealed")),
  hangs: () => new Promise<never>(() => {}),
};

test.each(loops.filter(({ isKafka3 }) => !isKafka3))(
  "$name survives failing logins",
  async ({ loop, isExact }) => {
    let failure: (() => Promise<never>) | null = null;
    const password = () => failure?.() ?? "secret";
    const { client, pass, send, roundTrip, repeats } = await setUp(loop, { password });
    const refusal = errorCode("SASL_AUTHENTICATION_FAILED");
    const outages = {
      "the vault is sealed": () => (failure = secretFailures.rejects),
      "did not return in time": () => (failure = secretFailures.hangs),
      "the login failed": () =>
        (client.errorFor = (field) => (field.startsWith("SaslAuth") ? refusal : 0)),
      "it has expired": () =>
        client.disconnect(new ConnectError("expiredCertificate", "it has expired")),
    };
    await roundTrip();
    for (const [report, begin] of Object.entries(outages)) {
      begin();
      await send();
      await pass(45_000);
      expect(client.warnings.join()).toContain(report);
      failure = null;
      client.errorFor = () => 0;
      client.connectError = null;
      await roundTrip();
    }
    expect(repeats()).toBeLessThanOrEqual(isExact ? 0 : Infinity);
  },
);

test.each(Object.entries(secretFailures))(
  "a send and an admin call survive a password function that %s",
  async (_, fail) => {
    let failures = 0;
    const password = () => (failures-- > 0 ? fail() : "secret");
    const { client, pass, settle } = await setUp(() => new Promise(() => {}), { password });
    const producer = client.sdk.producer();
    // The first round has the first logins, and the second renews them.
    for (let round = 0; round < 2; round++) {
      failures = 2;
      await settle(
        Promise.all([producer.send(orders, { value: "x" }), client.sdk.admin().listTopics()]),
      );
      expect(failures).toBeLessThan(0);
      await pass(11_000);
    }
  },
);

test.each([
  { name: "a queue worker", loop: worker, blockMs: 15_000, repeatsMax: 0 },
  // The lock of the running job lasts 30 s.
  { name: "a queue worker", loop: worker, blockMs: 30_000, repeatsMax: 3 },
  { name: "a Streams app", loop: app, blockMs: 30_000, repeatsMax: 0 },
])(
  "$name works with slow responses and blocks of $blockMs ms",
  async ({ loop, blockMs, repeatsMax }) => {
    const { client, pass, send, roundTrip, repeats } = await setUp(loop);
    let count = 0;
    client.delayMs = () => 300 + ((count++ * 7) % 10) * 300;
    await roundTrip();
    for (const afterMs of [500, 3_000, 6_000]) {
      await send();
      await pass(afterMs);
      void client.proxy.pause(blockMs);
      await pass(blockMs);
      await roundTrip();
    }
    expect(repeats()).toBeLessThanOrEqual(repeatsMax);
  },
);

test("with slow responses, long jobs keep locks after an error, and others start", async () => {
  const endless: Loop = ({ sdk }, { seen }) =>
    sdk
      .queue(orders, { group: "g" })
      .run(({ value }) => new Promise(() => seen.push(value)), { concurrency: 20 });
  const { client, roundTrip, repeats } = await setUp(endless);
  await roundTrip();
  client.delayMs = () => 3_000;
  let errors = 1;
  client.errorFor = (field) => (field === "ShareAcknowledge.errorCode" && errors-- > 0 ? -1 : 0);
  for (let job = 0; job < 10; job++) await roundTrip();
  expect(errors).toBeLessThan(0);
  expect(client.warnings.join()).not.toContain("Lost the locks");
  expect(repeats()).toBe(0);
});
