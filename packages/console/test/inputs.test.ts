import * as v from "valibot";
import { expect, test, vi } from "vitest";
import type { CallContext } from "../src/api/endpoint.ts";
import { eventEndpoints } from "../src/api/endpoints/events.ts";
import { groupEndpoints } from "../src/api/endpoints/groups.ts";

test("a reset passes a repeated topic to the SDK once", async () => {
  const resetGroupOffsets = vi.fn().mockResolvedValue([]);
  const describeTopics = vi.fn().mockResolvedValue([]);
  const context = { admin: { resetGroupOffsets, describeTopics } } as unknown as CallContext;
  const topics = Array.from({ length: 1_000 }, () => ({ topic: "orders", partitions: [] }));
  await groupEndpoints["groups.previewReset"].handle({ group: "g", to: "latest", topics }, context);
  expect(resetGroupOffsets).toHaveBeenCalledWith(
    "g",
    { to: "latest", topics: ["orders"] },
    { validateOnly: true },
  );
});

test("the filter of the event stream must be small", () => {
  const { schema } = eventEndpoints["events.follow"];
  expect(v.is(schema, { topic: "orders", types: ["group"] })).toBe(true);
  expect(v.is(schema, { topic: "x".repeat(1_000) })).toBe(false);
  expect(v.is(schema, { types: Array.from({ length: 1_000 }, () => "group") })).toBe(false);
});
