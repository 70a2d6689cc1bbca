import { isFailure, Prng } from "@sordini/base";
import { type ConfigChange, restorePendingKey } from "@sordini/model";
import { expect, test } from "vitest";
import { configsOf, emptyImage, plan, replayAll } from "../src/index.ts";
import { contextWith } from "./histories.ts";

type Change = Omit<ConfigChange, "resource">;

const resource = { type: "topic", name: "_schemas" } as const;
const key = "cleanup.policy";

/** Returns the topic's settings after the change, or the error message. */
function alter(policy: string, change: Change, { replaces = false, isCopy = false } = {}) {
  const image = replayAll(emptyImage, [
    { kind: "topic", v: 1, topicId: "id", name: resource.name, internal: false },
    { kind: "configSet", v: 1, resource, key, value: policy },
    { kind: "configSet", v: 1, resource, key: restorePendingKey, value: isCopy ? "true" : null },
  ]);
  const changes = [{ resource, ...change }];
  const replaced = replaces ? [resource] : [];
  const command = { kind: "alterConfigs", changes, replaced, validateOnly: false } as const;
  const planned = plan(image, command, contextWith(new Prng(1)));
  if (isFailure(planned)) throw new Error(planned.message);
  const [result = {}] = planned.reply.results;
  if (isFailure(result)) return result.message;
  return Object.fromEntries(configsOf(replayAll(image, planned.records), resource));
}

test("a replacement of the settings of _schemas must name those that it has", () => {
  const refusal = alter("compact", { key: "retention.ms", value: "1000" }, { replaces: true });
  expect(refusal).toContain("omits cleanup.policy=compact");
  expect(refusal).not.toContain("config delete");
  expect(alter("compact", { key, value: "compact" }, { replaces: true })).toEqual({
    [key]: "compact",
  });
});

test.each<Change>([
  { key, value: "delete" },
  { key, value: "compact,delete" },
  { key, value: null },
  { key, value: "delete", items: "append" },
  { key, value: "compact", items: "subtract" },
])("a compacted _schemas refuses %j", (change) => {
  expect(alter("compact", change)).toContain("_schemas must remain compact");
});

test.each<[string, Change, string]>([
  ["compact", { key, value: "compact" }, "compact"],
  ["delete", { key, value: "compact" }, "compact"],
  ["delete", { key, value: "delete" }, "delete"],
  ["delete", { key, value: "compact,delete" }, "compact,delete"],
  ["compact,delete", { key, value: "delete", items: "subtract" }, "compact"],
])("the policy %s accepts %j", (before, change, after) => {
  expect(alter(before, change)).toEqual({ [key]: after });
});

test("a mirror of _schemas can follow the policy of its source", () => {
  const settings = alter("compact", { key, value: "delete" }, { isCopy: true });
  expect(settings).toMatchObject({ [key]: "delete" });
});
