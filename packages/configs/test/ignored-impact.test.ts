import { expect, test } from "vitest";
import { adviceForIgnored, checkConfig, serverConfigs } from "../src/index.ts";

test("no default value is reported", () => {
  const reported = [...serverConfigs.values()].filter(({ ignored, defaultValue }) =>
    adviceForIgnored(ignored, defaultValue ?? ""),
  );
  expect(reported).toEqual([]);
});

test("a dynamic value that matters, but would not be stored, is refused", () => {
  const key = "log.message.timestamp.difference.max.ms";
  expect(checkConfig("cluster", { key, value: "1000" })?.message).toContain("before.max.ms");
  expect(checkConfig("cluster", { key, value: null })).toBeNull();
});
