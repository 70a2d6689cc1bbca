import { isFailure } from "@sordini/base";
import { schemaBytesMax, schemasTopic } from "@sordini/model/schemas";
import type { PartitionRef } from "@sordini/metadata";
import { describe, expect, test, vi } from "vitest";
import { callerAt } from "./client.ts";
import { foreignSchema, memoryBytesMax, RegistryCluster, words } from "./registry-cluster.ts";

const failed = (error: string, text = "") => ({ error, message: expect.stringContaining(text) });
const notPermitted = (text: string) => failed("REGISTRY_OPERATION_NOT_PERMITTED", text);
const outcomeOf = (result: object) => (isFailure(result) ? result.error : "ok");

describe("the topic", () => {
  test("is created by the first write, and not by reads or refused writes", async () => {
    const cluster = await RegistryCluster.create();
    for (const at of [1, 2, 3]) {
      expect(await cluster.call("findSchemaRegistry", {}, { at })).toEqual({ nodeId: 1 });
    }
    expect(cluster.opened).toEqual([]);
    expect(await cluster.call("listSubjects", {})).toEqual([]);
    expect(await cluster.register("a", "!")).toEqual(failed("INVALID_SCHEMA"));
    expect(await cluster.register("", "x")).toEqual(failed("INVALID_SUBJECT"));
    const huge = "x".repeat(schemaBytesMax + 1);
    expect(await cluster.register("a", huge)).toEqual(failed("SCHEMA_TOO_LARGE"));
    expect(await cluster.call("deleteSubject", { subject: "a" })).toEqual(
      failed("SUBJECT_NOT_FOUND"),
    );
    expect(cluster.partition).toBeUndefined();

    expect(await cluster.register("a", " x  y")).toMatchObject({ id: 1, schema: "x y" });
    expect(cluster.state(cluster.partition as PartitionRef).replicas).toHaveLength(3);
    const at = (cluster.leader % 3) + 1;
    expect(await cluster.call("findSchemaRegistry", {}, { at })).toEqual({
      nodeId: cluster.leader,
    });
    expect(await cluster.call("getSchema", { id: 1 }, { at })).toEqual(failed("NOT_COORDINATOR"));

    cluster.controller.run({ kind: "deleteTopics", names: [schemasTopic], topicIds: [] });
    await cluster.time.advance(50);
    expect(await cluster.call("listSubjects", {})).toEqual([]);
    expect(await cluster.register("b", "z")).toMatchObject({ id: 1, version: 1 });
  });

  test("is not reported as empty by a broker that has not yet learned of it", async () => {
    const cluster = await RegistryCluster.create();
    cluster.controller.pauseMetadata(3);
    const configs = { "cleanup.policy": "compact" };
    await cluster.topic(schemasTopic, { replicas: [1, 2], configs });
    await cluster.register("a", "x");
    const stale = await cluster.call("listSubjects", {}, { at: 3 });
    expect(stale).toEqual(failed("COORDINATOR_NOT_AVAILABLE"));
  });

  test("has safe settings if a consumer's metadata request creates it", async () => {
    const cluster = await RegistryCluster.create();
    const call = { caller: { ...callerAt("consumer"), principal: "admin" }, timeoutMs: 3000 };
    await cluster.settled(cluster.broker(1).api.autoCreateTopics([schemasTopic], call));
    expect(cluster.partition).toBeDefined();
    expect(await cluster.register("a", "x")).toMatchObject({ id: 1 });
  });

  test.each([
    [{ partitions: 2 }, "has 2 partitions"],
    [{ configs: {} }, "cleanup.policy=delete"],
  ])("makes the registry read-only if it was created with %j", async (options, advice) => {
    const cluster = await RegistryCluster.withTopic(options);
    expect(await cluster.register("a", "x")).toEqual(notPermitted(advice));
    expect(await cluster.call("takeOverSchemaRegistry", {})).toEqual(notPermitted(advice));
    await cluster.settled(cluster.produce([foreignSchema("a", { id: 5, schema: "x" })]));
    expect(await cluster.call("getSchema", { id: 5 })).toMatchObject({ schema: "x" });
  });
});

describe("registration", () => {
  test("checks the versions and the directions that the level requires", async () => {
    const cluster = await RegistryCluster.withTopic();
    const subject = "a";
    await cluster.call("setCompatibility", { subject, level: "NONE" });
    for (const schema of ["x", "x y"]) await cluster.register(subject, schema);
    const accepted: Record<string, string[]> = {};
    for (const level of ["BACKWARD", "BACKWARD_TRANSITIVE", "FORWARD", "FULL"] as const) {
      await cluster.call("setCompatibility", { subject, level });
      accepted[level] = [];
      for (const text of ["y", "y x x", "x y z", "x x"]) {
        const schema = words(text);
        const result = await cluster.call("checkSchemaCompatibility", { subject, schema });
        if (!isFailure(result) && result.isCompatible) accepted[level].push(text);
      }
    }
    expect(accepted).toEqual({
      BACKWARD: ["y", "y x x", "x x"],
      BACKWARD_TRANSITIVE: ["x x"],
      FORWARD: ["y x x", "x y z"],
      FULL: ["y x x"],
    });
    expect(await cluster.register(subject, "x y z")).toEqual(
      failed("INCOMPATIBLE_SCHEMA", "cannot read data of version 2: z is missing"),
    );
  });

  test("finds a version in any spelling, and keeps the text that was registered", async () => {
    const cluster = await RegistryCluster.withTopic();
    await cluster.register("a", "z y x");
    await cluster.register("a", "y x");
    const first = { id: 1, version: 1, schema: "z y x" };
    for (const normalize of [false, true]) {
      const request = { subject: "a", schema: words("y z x"), normalize };
      expect(await cluster.call("lookUpSchema", request)).toMatchObject(first);
      expect(await cluster.call("registerSchema", request)).toMatchObject(first);
    }
    const other = { subject: "a", schema: words("z x") };
    expect(await cluster.call("lookUpSchema", other)).toEqual(failed("SCHEMA_NOT_FOUND"));
    const normalized = { subject: "b", schema: words("z y x"), normalize: true };
    expect(await cluster.call("registerSchema", normalized)).toMatchObject({ schema: "x y z" });
  });

  test("imports two spellings under their own ids, and finds them in a third", async () => {
    const cluster = await RegistryCluster.withTopic();
    const subject = "a";
    await cluster.call("setRegistryMode", { subject, mode: "IMPORT" });
    const importAs = (id: number, text: string) =>
      cluster.call("registerSchema", { subject, schema: words(text), id });
    expect(await importAs(7, "z y x")).toMatchObject({ id: 7, version: 1 });
    expect(await importAs(8, "y z x")).toMatchObject({ id: 8, version: 2 });
    expect(await importAs(7, "x z y")).toMatchObject({ id: 7, version: 1 });
    await cluster.call("clearRegistryMode", { subject });
    expect(await cluster.register(subject, "z y x")).toMatchObject({ id: 7 });
    expect(await cluster.register(subject, "x y z")).toMatchObject({ id: 8 });
  });

  test("never lets two schemas pass against the same latest version", async () => {
    const cluster = await RegistryCluster.withTopic();
    await cluster.register("a", "x y");
    // Each of the two can read version 1, but neither can read the other.
    const racing = ["x", "y", "x"].map((text, i) => {
      cluster.allowed.add(`client-${i} write a`);
      const request = { subject: "a", schema: words(text) };
      return cluster.send("registerSchema", request, { as: `client-${i}` });
    });
    const [first, second, third] = await cluster.settled(Promise.all(racing));
    expect(first).toMatchObject({ id: 2, version: 2 });
    expect(second).toEqual(failed("INCOMPATIBLE_SCHEMA", "version 2"));
    expect(third).toEqual(first);
  });

  test("shares the checker between users, and bounds what each may queue", async () => {
    const cluster = await RegistryCluster.withTopic();
    cluster.allowed.add("quiet describe a");
    let connections = 0;
    const check = (text: string, as = "admin") => {
      const request = { subject: "a", schema: words(text) };
      return cluster.send("checkSchemaCompatibility", request, { as, from: `c${connections++}` });
    };
    const large = "x".repeat(schemaBytesMax);
    const flood = Array.from({ length: 20 }, () => check(large));
    const results = await cluster.settled(Promise.all([...flood, check("y", "quiet")]));
    expect(cluster.checker.parsed.indexOf("y")).toBe(1);
    expect(results.slice(-2).map(outcomeOf)).toEqual(["THROTTLING_QUOTA_EXCEEDED", "ok"]);
  });

  test("authorizes a version once, however many references name it", async () => {
    const cluster = await RegistryCluster.withTopic();
    await cluster.register("money", "amount");
    cluster.allowed.add("app write orders").add("app describe orders");
    const money = (name: string) => ({ name, subject: "money", version: 1 });
    await cluster.register("orders-key", words("id", [money("a")]));
    const decisions = vi.spyOn(cluster.allowed, "has");
    const references = Array.from({ length: 100 }, (_, index) => money(`m${index}`));
    const registered = await cluster.register("orders", words("id", references), { as: "app" });
    expect(outcomeOf(registered)).toBe("ok");
    expect(decisions.mock.calls.length).toBeLessThan(10);
  });

  test("survives a failover, after which the old leader serves no stale reads", async () => {
    const cluster = await RegistryCluster.withTopic();
    const registered = await cluster.register("a", "x y");
    cluster.controller.pauseMetadata(1);
    for (const other of [2, 3, 101, 102]) cluster.network.cut(1, other);
    const inDoubt = cluster.send("registerSchema", { subject: "b", schema: words("b") }, { at: 1 });
    cluster.controller.fence(1);
    await cluster.time.advance(100);
    expect(await cluster.register("a", "x y")).toEqual(registered);
    expect(await cluster.register("a", "x")).toMatchObject({ id: 2, version: 2 });
    const latest = { subject: "a", version: "latest" } as const;
    expect(await cluster.call("getSchemaVersion", latest, { at: 1 })).toEqual(
      failed("COORDINATOR_NOT_AVAILABLE"),
    );
    expect(await inDoubt).toEqual(failed("COORDINATOR_NOT_AVAILABLE"));
  });
});

describe("another registry", () => {
  test("makes this one read-only until a takeover, and its schemas stay usable", async () => {
    const cluster = await RegistryCluster.withTopic();
    await cluster.register("ours", "x");
    await cluster.register("ours", "x");
    const records = [foreignSchema("theirs", { id: 7, schema: "z y" }), { key: "?", value: "{" }];
    await cluster.settled(cluster.produce(records));
    expect(await cluster.call("describeSchemaRegistry", {})).toMatchObject({
      hasOtherWriter: true,
    });
    expect(await cluster.register("new", "w")).toEqual(notPermitted("another registry"));
    expect(await cluster.register("theirs", "y z")).toMatchObject({ id: 7, version: 1 });
    await cluster.call("takeOverSchemaRegistry", {});
    cluster.killAndFence(1);
    await cluster.time.advance(100);
    expect(await cluster.register("new", "w")).toMatchObject({ id: 8 });
  });

  test("keeps its id if its record is appended while a registration is being checked", async () => {
    const cluster = await RegistryCluster.withTopic();
    await cluster.register("a", "x y");
    const compare = cluster.checker.compare.bind(cluster.checker);
    cluster.checker.compare = (pair) => {
      void cluster.produce([foreignSchema("theirs", { id: 2, schema: "z" })]);
      return compare(pair);
    };
    expect(await cluster.register("a", "x")).toEqual(failed("COORDINATOR_NOT_AVAILABLE"));
    await cluster.time.advance(50);
    expect(await cluster.register("a", "x")).toEqual(notPermitted("another registry"));
    const uses = await cluster.call("listSchemaUses", { id: 2 });
    expect(uses).toEqual([{ subject: "theirs", version: 1 }]);
  });
});

test("a caller sees its topics' subjects and what they reference, and nothing else", async () => {
  const cluster = await RegistryCluster.withTopic();
  const money = { name: "Money", subject: "money", version: 1 };
  await cluster.register("money", "amount unit");
  await cluster.register("money", "amount");
  await cluster.register("secret-value", words("secret", [money]));
  await cluster.register("orders-value", words("id price", [money]));
  for (const operation of ["describe", "write"]) cluster.allowed.add(`app ${operation} orders`);
  const app = { as: "app" };
  const denied = failed("TOPIC_AUTHORIZATION_FAILED");

  expect(await cluster.call("listSubjects", {}, app)).toEqual(["orders-value"]);
  expect(await cluster.call("listSchemas", { limit: 1 }, app)).toMatchObject([{ id: 4 }]);
  const byId = [1, 2, 3, 4, 5].map((id) => cluster.send("getSchema", { id }, app));
  const missing = "SCHEMA_NOT_FOUND";
  const outcomes = (await cluster.settled(Promise.all(byId))).map(outcomeOf);
  expect(outcomes).toEqual(["ok", missing, missing, "ok", missing]);
  expect(await cluster.call("listSchemaUses", { id: 1 }, app)).toEqual([]);
  expect(await cluster.call("getSchemaVersion", money, app)).toMatchObject({ id: 1 });
  for (const version of [2, 3, "latest"] as const) {
    expect(await cluster.call("getSchemaVersion", { ...money, version }, app)).toEqual(denied);
  }
  const lookUp = (text: string) =>
    cluster.call("lookUpSchema", { subject: "money", schema: words(text) }, app);
  expect(await lookUp("amount unit")).toMatchObject({ version: 1 });
  expect([await lookUp("amount"), await lookUp("other")]).toEqual([denied, denied]);

  const referencing = (subject: string) => words("id", [{ ...money, subject }]);
  for (const subject of ["secret-value", "unknown"]) {
    expect(await cluster.register("orders-key", referencing(subject), app)).toEqual(denied);
  }
  cluster.audited.length = 0;
  await cluster.register("orders-key", referencing("money"), app);
  await cluster.call("registerSchema", { subject: "orders-key", schema: words("x"), id: 9 }, app);
  await cluster.call("deleteSubject", { subject: "orders-key" }, app);
  await cluster.call("setCompatibility", { subject: "orders-key", level: "NONE" }, app);
  await cluster.call("setRegistryMode", { subject: null, mode: "READONLY" }, app);
  expect(
    cluster.audited.map(({ resource, detail, error }) => [resource, detail, error].join(" | ")),
  ).toEqual([
    "subject:orders-key | version 1, id 5 | ",
    "subject:orders-key |  | CLUSTER_AUTHORIZATION_FAILED",
    "subject:orders-key | soft | TOPIC_AUTHORIZATION_FAILED",
    "subject:orders-key | NONE | TOPIC_AUTHORIZATION_FAILED",
    "cluster:kafka-cluster | READONLY | CLUSTER_AUTHORIZATION_FAILED",
  ]);
});

test("the registry is full before it exhausts the memory of a small broker", async () => {
  const cluster = await RegistryCluster.withTopic();
  const large = (letter: string) => letter.repeat(memoryBytesMax / 4);
  expect(await cluster.register("a", large("a"))).toMatchObject({ id: 1 });
  expect(await cluster.register("b", large("b"))).toEqual(notPermitted("registry is full"));
});
