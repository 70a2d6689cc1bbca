import { expect, test } from "vitest";
import { type ConfigResource, configsOf } from "../src/index.ts";
import { renderScript } from "./script.ts";
import { World } from "./world.ts";

/** Replaces the settings with an unrelated key, and returns the omitted keys that are refused. */
function refusedOf(resource: string, settings: string, ...before: string[]) {
  const { play, own } = start(resource, settings, ...before);
  const set = own();
  const other = otherKeys[resource.split(":")[0] as string] ?? "log.roll.ms";
  const output = play(`config ${resource} replace ${other}=50000`);
  const refused = Object.keys(set).filter((key) => output.includes(`${key}=${set[key]}`));
  expect(own()).toEqual(refused.length === 0 ? { [other]: "50000" } : set);
  expect(output).toContain(refused.length === 0 ? "ok: " : "INVALID_CONFIG");
  return refused;
}

const otherKeys: Record<string, string> = {
  topic: "segment.ms",
  group: "consumer.session.timeout.ms",
};

function start(resource: string, settings: string, ...before: string[]) {
  const world = new World();
  const [type, name] = resource.split(":");
  const play = (line: string) => renderScript(line, (each) => world.run(each));
  const own = () => Object.fromEntries(configsOf(world.image, { type, name } as ConfigResource));
  for (const line of ["brokers 1 2 3", "create orders", ...before]) play(line);
  play(`config ${resource} ${settings}`);
  expect(Object.keys(own())).toHaveLength(settings.split(" ").length);
  return { play, own };
}

test.each([
  ["cleanup.policy=compact"],
  ["cleanup.policy=compact,delete"],
  ["cleanup.policy=delete", "log.cleanup.policy=compact"],
  ["retention.ms=-1"],
  ["retention.ms=604800001"],
  ["retention.bytes=-1", "log.retention.bytes=1000"],
  ["retention.bytes=2000", "log.retention.bytes=1000"],
  ["delete.retention.ms=86400001"],
  ["min.compaction.lag.ms=1000"],
  ["max.compaction.lag.ms=1000"],
  ["sordini.durability=fsync", "sordini.log.durability=page-cache"],
  ["flush.messages=1", "sordini.log.durability=page-cache"],
  ["min.insync.replicas=3"],
  ["min.insync.replicas=2", "min.insync.replicas=1"],
  ["unclean.leader.election.enable=false", "unclean.leader.election.enable=true"],
])("a replacement must not omit %s", (setting, ofCluster = "num.partitions=1") => {
  const refused = refusedOf("topic:orders", setting, `config cluster: ${ofCluster}`);
  expect(refused).toEqual([setting.split("=")[0]]);
});

test.each([
  "cleanup.policy=delete",
  "retention.ms=1000",
  "retention.bytes=1000",
  "sordini.durability=page-cache",
  "flush.ms=100",
  "min.insync.replicas=1",
  "min.insync.replicas=2",
  "unclean.leader.election.enable=true",
  "max.message.bytes=2000000",
])("a replacement resets %s, which loses nothing", (setting) => {
  expect(refusedOf("topic:orders", setting)).toEqual([]);
});

test("a replacement must not omit a longer delay for the jobs of queues", () => {
  const key = "sordini.queue.retention.delay.ms";
  expect(refusedOf("cluster:", `${key}=604800001`)).toEqual([key]);
  expect(refusedOf("cluster:", `${key}=0`)).toEqual([]);
});

test.each(["cluster:", "broker:1"])("the defaults of %s are protected likewise", (resource) => {
  const settings = "log.retention.ms=-1 log.retention.bytes=1000 min.insync.replicas=2";
  expect(refusedOf(resource, settings).sort()).toEqual(["log.retention.ms", "min.insync.replicas"]);
});

test.each(["sordini.share.queue.topics", "errors.deadletterqueue.topic.name"])(
  "a replacement must not omit a queue's %s",
  (key) => expect(refusedOf("group:mailer", `${key}=orders`)).toEqual([key]),
);

test("a refusal names both remedies, and each of them works", () => {
  const { play, own } = start("topic:orders", "cleanup.policy=compact retention.ms=-1");
  const refusal = play("config topic:orders replace validate");
  expect(refusal).toContain("omits cleanup.policy=compact, retention.ms=-1");
  expect(refusal).toContain("`sordini config delete --topic orders cleanup.policy retention.ms`");
  play("config topic:orders cleanup.policy=");
  play("config topic:orders replace retention.ms=604800000");
  expect(own()).toEqual({ "retention.ms": "604800000" });
});
