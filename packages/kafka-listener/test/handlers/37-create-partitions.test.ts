import { type CreatePartitions, parseForwardedCommand } from "@sordini/metadata";
import { expect, test, vi } from "vitest";
import { createPartitions } from "../../src/handlers/37-create-partitions.ts";

test("a count at the 32-bit minimum does not invalidate the whole forwarded command", async () => {
  const submit = vi.fn(async ({ kind }: CreatePartitions) => ({ kind, topics: [] }));
  const topics = [{ name: "orders", count: -(2 ** 31), assignments: [{ brokerIds: [1] }] }];
  const context = { broker: { createPartitions: submit } };
  await createPartitions.handle(
    { topics, timeoutMs: 1_000, validateOnly: false },
    context as never,
  );
  expect(parseForwardedCommand(submit.mock.calls[0]?.[0])).not.toHaveProperty("error");
});
