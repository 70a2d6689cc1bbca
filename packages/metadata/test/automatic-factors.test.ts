import { isFailure, requiredIsrSize, runToCompletion } from "@sordini/base";
import { expect, test } from "vitest";
import {
  type BalanceInput,
  describeConfigs,
  diskUsageOf,
  isFactorAutomatic,
  lacksReplicas,
  minInsyncSetting,
  partitionsOf,
  plan,
  planBalance,
  replay,
  replicaDefaultsOf,
  targetReplicas,
  topicByName,
} from "../src/index.ts";
import { minIsrOf } from "../src/plan/partition-updates.ts";
import { renderScript } from "./script.ts";
import { uuidOf, World } from "./world.ts";

/** A controller without any settings. */
class Cluster extends World {
  override context = { ...new World().context, staticConfigs: new Map<string, string>() };

  constructor(...commands: string[]) {
    super();
    this.play(...commands);
  }

  play(...commands: string[]) {
    return renderScript(commands.join("\n\n"), (command) => this.run(command));
  }

  topic(name = "orders") {
    return topicByName(this.image, name)!;
  }

  replicas(name = "orders") {
    return partitionsOf(this.topic(name)).map((state) => targetReplicas(state).length);
  }

  minimum(name = "orders") {
    return minIsrOf(this.image, this.topic(name).partitions.get(0)!);
  }

  described(key: string, resource = { type: "topic", name: "orders" }) {
    const configs = describeConfigs(this.image, resource as never, this.context);
    return configs.find((config) => config.key === key);
  }

  /** Every disk has 100 bytes, of which `used` are taken. Each log has 10. */
  plan(used: Record<number, number | null> = {}, input: Partial<BalanceInput> = {}) {
    const states = this.image.topics.values().flatMap(partitionsOf);
    const disks = this.image.brokers.values().flatMap(({ brokerId, brokerEpoch }) => {
      if (used[brokerId] === null) return [];
      const own = states.filter(({ isr }) => isr.includes(brokerId));
      const logs = own.map((state) => ({ ...state, sizeBytes: 10 }));
      const freeBytes = 100 - (used[brokerId] ?? 10 * logs.length);
      const report = { brokerId, brokerEpoch, capacityBytes: 100, freeBytes, logs };
      return [[brokerId, diskUsageOf(report)] as const];
    });
    const outages = { lost: new Set<number>(), unreachable: new Set<number>() };
    const { image, context: defaults } = this;
    const fixed = { image, defaults, disks: new Map(disks), diskPercentMax: 80, ...outages };
    return runToCompletion(planBalance({ ...fixed, scope: "drain", ...input }));
  }

  /** Starts the balancer's moves, and lets every new replica catch up. */
  balance() {
    for (const { topic, partition, to, reason } of this.plan().moves) {
      const partitions = [{ topic, partition, replicas: to, reason }];
      const options = { allowReplicationFactorChange: false, validateOnly: false };
      this.submit({ kind: "alterReassignments", partitions, ...options });
      const { leader, replicas } = this.topic(topic).partitions.get(partition)!;
      this.play(`alter ${leader} ${topic}-${partition} isr=${replicas.join()}`, "confirm");
    }
  }

  /** Registers a broker again, with fields that the scripts do not set. */
  amend(brokerId: number, fields: object) {
    const broker = this.image.brokers.get(brokerId)!;
    const brokerEpoch = this.image.lastBrokerEpoch + 1;
    const record = { kind: "brokerRegistered", v: 1, ...broker, brokerEpoch, ...fields } as const;
    this.image = replay(this.image, record);
  }
}

const grown = (...more: string[]) =>
  new Cluster("brokers 1", "create orders partitions=2", ...more, "brokers 2 3");

test.each([
  ["1", 1, 1],
  ["1 2", 2, 1],
  ["1 2 3", 3, 2],
  ["1 2 3 4 5", 3, 2],
])("the brokers %s give %i replicas and a minimum of %i", (ids, factor, minimum) => {
  const cluster = new Cluster(`brokers ${ids}`, "create orders", "reload");
  expect([cluster.replicas(), cluster.minimum()]).toEqual([[factor], minimum]);
  expect(cluster.described("min.insync.replicas")).toMatchObject({
    value: `${minimum}`,
    source: "default",
  });
  // Tools such as Debezium read this setting, and pass its value to CreateTopics.
  const broker = { type: "broker", name: "1" };
  expect(cluster.described("default.replication.factor", broker)?.value).toBe(`${factor}`);
});

test("a broker that is restarting costs a new topic no replica", () => {
  expect(new Cluster("brokers 1 2 3", "fence 3", "create orders").replicas()).toEqual([3]);
});

test("the brokers of one server count as one", () => {
  const cluster = new Cluster("brokers 1 101 201");
  for (const id of [101, 201]) cluster.amend(id, { serverId: 1 });
  cluster.play("create orders");
  expect([cluster.replicas(), cluster.plan().moves]).toEqual([[1], []]);
  cluster.play("brokers 2");
  expect(cluster.plan().moves).toMatchObject([{ to: [expect.any(Number), 2] }]);
});

test.each(["topic:orders", "cluster:", "broker:1"])(
  "a minimum for %s replaces the automatic one",
  (resource) => {
    const cluster = new Cluster("brokers 1 2 3", "create orders assign=0:1,2,3");
    cluster.play(`config ${resource} min.insync.replicas=1`);
    expect(cluster.minimum()).toBe(1);
    cluster.play(`config ${resource} min.insync.replicas=`);
    expect(cluster.minimum()).toBe(2);
  },
);

test("a minimum of 1 in the leader's file is obeyed, although the controller's has none", () => {
  const cluster = new Cluster("brokers 1 2 3", "create orders assign=0:1,2,3");
  cluster.amend(1, { replicaDefaults: replicaDefaultsOf(new Map()) });
  expect(cluster.minimum()).toBe(2);
  cluster.amend(1, { replicaDefaults: replicaDefaultsOf(new Map([["min.insync.replicas", "1"]])) });
  expect(cluster.minimum()).toBe(1);
});

test("a leader that an older release runs or has registered may commit alone", () => {
  const cluster = new Cluster("brokers 1 2 3", "create orders assign=0:1,2,3");
  cluster.amend(1, { replicaDefaults: { minInsyncReplicas: 1, isSynced: true } });
  expect(cluster.minimum()).toBe(1);
});

test("a topic from an older release keeps its factor and its minimum", () => {
  const cluster = new Cluster("brokers 1 2 3");
  const topicId = uuidOf("old");
  const leadership = { isr: [1], leader: 1, leaderEpoch: 0, partitionEpoch: 0 };
  const records = [
    { kind: "topic", v: 1, topicId, name: "orders", internal: false },
    { kind: "partition", v: 1, topicId, partition: 0, replicas: [1], ...leadership },
  ] as const;
  cluster.image = records.reduce(replay, cluster.image);
  expect([lacksReplicas(cluster.image), cluster.plan().moves]).toEqual([false, []]);
  expect(requiredIsrSize(minInsyncSetting(cluster.image, "orders", cluster.context), 3)).toBe(1);
});

test("a growing cluster raises the factor, and then the minimum, also of added partitions", () => {
  const cluster = new Cluster("brokers 1", "create orders", "grow orders to=2", "brokers 2");
  cluster.balance();
  expect([cluster.replicas(), cluster.minimum()]).toEqual([[2, 2], 1]);
  cluster.play("reload", "brokers 3 4");
  expect(lacksReplicas(cluster.image)).toBe(true);
  cluster.balance();
  expect([cluster.replicas(), cluster.minimum()]).toEqual([[3, 3], 2]);
  expect([lacksReplicas(cluster.image), cluster.plan().moves]).toEqual([false, []]);
});

test("the minimum stays 1 while the new replicas are still copying", () => {
  const cluster = grown();
  cluster.play("move orders-0 to=1,2,3");
  expect(cluster.minimum()).toBe(1);
});

test.each(["factor orders to=1", "move orders-1 to=1", "grow orders to=3 assign=2:1"])(
  "`%s` is a choice, although it moves nothing",
  (command) => {
    const cluster = grown(command, "reload");
    expect([isFactorAutomatic(cluster.topic()), cluster.plan().moves]).toEqual([false, []]);
  },
);

test.each([
  ["create orders rf=1"],
  ["create orders assign=0:1"],
  ["config cluster: default.replication.factor=1", "create orders"],
])("a factor that `%s` chose stays", (...commands) => {
  expect(new Cluster("brokers 1", ...commands, "brokers 2 3").plan().moves).toEqual([]);
});

test("a cancelled raise does not start again", () => {
  const cluster = grown();
  const partitions = [{ topic: "orders", partition: 0, replicas: [1, 2, 3], reason: "raise" }];
  const options = { allowReplicationFactorChange: false, validateOnly: false };
  cluster.submit({ kind: "alterReassignments", partitions, ...options });
  cluster.play("move orders-0");
  expect([cluster.replicas(), cluster.plan().moves]).toEqual([[1, 1], []]);
});

test("internal topics follow their own setting", () => {
  const create = "create __consumer_offsets _schemas __transaction_state cleanup.policy=compact";
  const chosen =
    "config cluster: default.replication.factor=1 transaction.state.log.replication.factor=1";
  const cluster = new Cluster("brokers 1", chosen, create, "brokers 2 3");
  const raised = cluster.plan().moves.map(({ topic }) => topic);
  expect(raised.sort()).toEqual(["__consumer_offsets", "_schemas"]);
});

test("replicas go only to live brokers whose reported disks stay below 70%", () => {
  const targets = (...args: Parameters<Cluster["plan"]>) =>
    grown()
      .plan(...args)
      .moves.map(({ to }) => to);
  expect(targets({ 2: 60, 3: 59 })).toEqual([[1, 3]]);
  expect(grown().plan({ 2: 60, 3: 59 }).obstacles.join()).toContain("70% full");
  expect(targets({ 2: null })).toEqual([
    [1, 3],
    [1, 3],
  ]);
  expect(grown().plan({ 2: null }).obstacles).toEqual([]);
  // Without the leader's report, the size of the logs is unknown.
  expect(targets({ 1: null })).toEqual([]);
  for (const command of ["fence 2", "mode 2 maintenance", "mode 2 draining"]) {
    const cluster = grown();
    cluster.play(command);
    expect(cluster.plan().moves.map(({ to }) => to)).toEqual([
      [1, 3],
      [1, 3],
    ]);
  }
});

test("a drain lowers an automatic factor and its minimum, and its preview says so", () => {
  const cluster = new Cluster("brokers 1 2 3", "create orders partitions=3");
  const { moves, obstacles } = cluster.plan({}, { drain: [3] });
  const reason =
    "Draining broker 3 lowers the replication factor to 2 and min.insync.replicas to 1";
  expect([moves.map((move) => move.reason), obstacles]).toEqual([[reason, reason, reason], []]);
  for (const [brokerId, factor] of [
    [3, 2],
    [2, 1],
  ]) {
    cluster.play(`mode ${brokerId} draining`);
    cluster.balance();
    expect([cluster.replicas(), cluster.minimum()]).toEqual([[factor, factor, factor], 1]);
  }
  cluster.play("mode 2 active", "mode 3 active");
  cluster.balance();
  expect([cluster.replicas(), cluster.minimum()]).toEqual([[3, 3, 3], 2]);
});

test("a drain lowers no factor while another broker is only down or full", () => {
  const cluster = new Cluster("brokers 1 2 3", "create orders", "brokers 4", "mode 3 draining");
  expect(cluster.plan({ 4: 100 }).moves).toEqual([]);
  cluster.play("fence 4");
  expect(cluster.plan().moves).toEqual([]);
});

test.each([
  ["create orders rf=3", "has replication factor 3"],
  ["create orders min.insync.replicas=3", "has min.insync.replicas=3"],
])("after `%s`, a drain of one of three brokers is refused", (create, message) => {
  const cluster = new Cluster("brokers 1 2 3", create);
  const drain = {
    kind: "setBrokerMode",
    brokerId: 3,
    mode: "draining",
    validateOnly: false,
  } as const;
  const planned = plan(cluster.image, drain, cluster.context);
  expect(isFailure(planned) && planned.message).toContain(message);
  expect(cluster.plan({}, { drain: [3] }).moves).toEqual([]);
});

test.each([
  ["mode 1 draining", [1, 2, 3], "brokers 1", "create orders", "brokers 2 3"],
  ["move orders-1 to=1", [1, 2], "brokers 1", "create orders partitions=2", "brokers 2"],
  ["mode 3 active", [1, 2], "brokers 1 2 3", "create orders", "mode 3 draining"],
])("a plan that `%s` has overtaken changes no factor", (late, replicas, ...commands) => {
  const cluster = new Cluster(...commands, late);
  const partitions = [{ topic: "orders", partition: 0, replicas, reason: "planned earlier" }];
  const options = { allowReplicationFactorChange: false, validateOnly: false };
  const reply = cluster.submit({ kind: "alterReassignments", partitions, ...options });
  expect(reply).toContain("INVALID_REPLICATION_FACTOR");
});

/** Returns three brokers with this line in their files, which the controller's file lacks. */
function withBrokerFiles(key: string, value: string): Cluster {
  const cluster = new Cluster("brokers 1 2 3");
  const replicaDefaults = replicaDefaultsOf(new Map([[key, value]]));
  for (const brokerId of [1, 2, 3]) cluster.amend(brokerId, { replicaDefaults });
  cluster.play("reload");
  return cluster;
}

test("a dedicated controller obeys a factor of 1 in the brokers' files", () => {
  const cluster = withBrokerFiles("default.replication.factor", "1");
  cluster.play("create orders");
  expect([cluster.replicas(), cluster.plan().moves]).toEqual([[1], []]);
});

test("a topic still grows if the brokers' files ask for more replicas than it got", () => {
  const cluster = new Cluster("brokers 1");
  const replicaDefaults = replicaDefaultsOf(new Map([["default.replication.factor", "2"]]));
  cluster.amend(1, { replicaDefaults });
  cluster.play("create orders");
  expect([cluster.replicas(), isFactorAutomatic(cluster.topic())]).toEqual([[1], true]);
});

test.each([2, 3])("a factor of %i in one broker's file outweighs 1 in the others", (factor) => {
  const cluster = withBrokerFiles("default.replication.factor", "1");
  const file = new Map([["default.replication.factor", String(factor)]]);
  cluster.amend(3, { replicaDefaults: replicaDefaultsOf(file) });
  cluster.play("create orders");
  expect(cluster.replicas()).toEqual([factor]);
});

test("a drain does not lower a factor below a minimum in the brokers' files", () => {
  const cluster = withBrokerFiles("min.insync.replicas", "3");
  cluster.play("create orders");
  expect(cluster.plan({}, { drain: [3] }).moves).toEqual([]);
  expect(cluster.play("mode 3 draining")).toContain("has min.insync.replicas=3");
});

test("a replacement must not omit a longer retention than that in the brokers' files", () => {
  const cluster = withBrokerFiles("log.retention.hours", "24");
  cluster.play("create orders retention.ms=259200000", "config topic:orders replace");
  expect(cluster.described("retention.ms")).toMatchObject({ value: "259200000", source: "topic" });
});

test("a drain does not lower a factor of 3 in the brokers' files", () => {
  const cluster = withBrokerFiles("default.replication.factor", "3");
  cluster.play("create orders");
  expect(cluster.play("mode 3 draining")).toContain("has replication factor 3");
});
