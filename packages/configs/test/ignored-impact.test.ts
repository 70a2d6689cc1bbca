import { expect, test } from "vitest";
import { adviceForIgnored, checkConfig, classifyUnsupported, serverConfigs } from "../src/index.ts";

test("no default value is reported", () => {
  const reported = [...serverConfigs.values()].filter(({ ignored, defaultValue }) =>
    adviceForIgnored(ignored, defaultValue ?? ""),
  );
  expect(reported).toEqual([]);
});

test.each([
  "confluent.license",
  "confluent.balancer.topic.replication.factor",
  "confluent.security.event.logger.exporter.kafka.topic.replicas",
  "confluent.support.customer.id",
])("%s, which many compose files have, enables no feature", (key) => {
  expect(classifyUnsupported(key, "1")).toEqual({ action: "ignore" });
});

test("a dynamic value that matters, but would not be stored, is refused", () => {
  const key = "log.message.timestamp.difference.max.ms";
  expect(checkConfig("cluster", { key, value: "1000" })?.message).toContain("before.max.ms");
  expect(checkConfig("cluster", { key, value: null })).toBeNull();
});
