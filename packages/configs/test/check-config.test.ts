import { describe, expect, test } from "vitest";
import { checkConfig } from "../src/index.ts";

describe("checkConfig", () => {
  test("rejects an unknown group config and lists the supported names", () => {
    const failed = checkConfig("group", { key: "session.timeout.ms", value: "50000" });
    expect(failed?.message).toContain("A group can set consumer.session.timeout.ms, ");
  });

  test.each([
    ["retention.ms", "-2", "retention.ms=-2 is not an integer >= -1"],
    ["retention.bytes", "1k", "retention.bytes=1k is not -1 (no limit) or an integer >= 0"],
    ["retention.ms", "1.5", "retention.ms=1.5 is not an integer >= -1"],
    ["retention.ms", "", "retention.ms= is not an integer >= -1"],
    ["retention.ms", "9223372036854775808", "is not an integer >= -1, at most 9223372036854775807"],
    ["max.message.bytes", "2147483648", "is not an integer >= 0, at most 2147483647"],
    ["segment.bytes", "3000000000", "segment.bytes=3000000000 is not an integer >= 1048576"],
    ["compression.lz4.level", "18", "compression.lz4.level=18 is not an integer from 1 to 17"],
    ["cleanup.policy", "shred", "cleanup.policy=shred is not delete or compact or both"],
    ["retension.ms", "1", "Did you mean retention.ms?"],
    ["segment.by", "1", "Did you mean segment.ms?"],
    ["zookeeper", "1", "Unknown topic config name: zookeeper"],
  ])("%s=%s", (key, value, message) => {
    const failed = checkConfig("topic", { key, value });
    expect(failed?.error).toBe("INVALID_CONFIG");
    expect(failed?.message).toContain(message);
  });

  test.each([
    ["cleanup.policy", "delete"],
    ["cleanup.policy", "compact"],
    ["cleanup.policy", ""],
    ["max.message.bytes", "2147483647"],
    ["remote.storage.enable", "FALSE"],
    ["retention.bytes", "-5"],
    ["cleanup.policy", "delete, compact"],
    ["compression.type", "producer"],
    ["message.timestamp.type", "CreateTime"],
    ["flush.messages", "1"],
    ["flush.ms", "1000"],
    ["preallocate", " True"],
    ["retention.ms", "0"],
    ["retention.ms", "9223372036854775807"],
    ["retention.bytes", "-1"],
    ["min.cleanable.dirty.ratio", "0.5"],
    ["leader.replication.throttled.replicas", "*"],
  ])("accepts %s=%s", (key, value) => expect(checkConfig("topic", { key, value })).toBeNull());

  test("validates log.retention.ms by the broker's rule, which differs from the topic's", () => {
    expect(checkConfig("broker", { key: "log.retention.ms", value: "0" })?.message).toBe(
      "log.retention.ms=0 is not -1 (no limit) or an integer >= 1",
    );
    expect(checkConfig("cluster", { key: "log.retention.ms", value: "-1" })).toBeNull();
    expect(checkConfig("cluster", { key: "log.retention.ms", value: "-5" })).toBeNull();
  });

  test("accepts Kafka's tuning settings, but not unsupported safety settings", () => {
    const messageOf = (key: string, value: string) =>
      checkConfig("broker", { key, value })?.message;
    expect(messageOf("num.io.threads", "16")).toBeUndefined();
    expect(messageOf("leader.replication.throttled.rate", "1000000")).toBeUndefined();
    expect(messageOf("num.io.threads", "many")).toContain("is not an integer >= 1");
    expect(messageOf("queued.max.requests", "5")).toContain(
      "cannot be changed while a server runs",
    );
    expect(messageOf("listener.name.a.ssl.keystore.location", "/k")).toContain("Key stores reload");
    expect(messageOf("max.connections.per.ip.overrides", "a")).toContain("HOST:COUNT");
    expect(messageOf("cordoned.log.dirs", "*")).toContain("sordini broker drain");
  });

  test("rejects huge keys and values with a short message (B23)", () => {
    const key = "leader.replication.throttled.replicas";
    expect(checkConfig("topic", { key, value: `0:${"1".repeat(32_765)}` })).toBeNull();
    expect(checkConfig("topic", { key, value: "€".repeat(11_000) })?.message).toContain(
      "has 33000 bytes",
    );
    const giant = "x".repeat(10_000_000); // Searching for similar names would take minutes.
    for (const pair of [
      { key: giant, value: "1" },
      { key: giant, value: null },
      { key, value: giant },
    ]) {
      const failed = checkConfig("topic", pair);
      expect(failed?.error).toBe("INVALID_CONFIG");
      expect(failed?.message.length).toBeLessThan(120);
    }
  });
});

test("parses a ratio in linear time (B23)", () => {
  const check = (value: string) =>
    checkConfig("topic", { key: "min.cleanable.dirty.ratio", value })?.error;
  for (const value of ["0", "1", ".5", " 0.25 ", "001.0", "1.", "1e-1"])
    expect(check(value)).toBeUndefined();
  for (const value of ["", ".", "0..5", "1e1"]) expect(check(value)).toBe("INVALID_CONFIG");
  const long = `${"1".repeat(32_000)}x`; // A backtracking parser would take minutes.
  for (let i = 0; i < 200; i++) expect(check(long)).toBe("INVALID_CONFIG");
});
