import { failure } from "@sordini/base";
import { type BrokerApi, type Caller, offsetsTopic } from "@sordini/broker";
import { expect, test, vi } from "vitest";
import { TopicCreator } from "../src/topic-creator.ts";

test.each([true, false])("naming the offsets topic creates it if allowed: %s", async (allowed) => {
  const broker = {
    submit: vi.fn(),
    groups: { coordinatorOf: vi.fn(async () => 1) },
    metadata: {
      setting: () => allowed,
      topicState: () => failure("UNKNOWN_TOPIC_OR_PARTITION", "not found"),
    },
  };
  await new TopicCreator(broker as unknown as BrokerApi).create([offsetsTopic], {} as Caller);
  expect(broker.groups.coordinatorOf).toHaveBeenCalledTimes(allowed ? 1 : 0);
  expect(broker.submit).not.toHaveBeenCalled();
});
