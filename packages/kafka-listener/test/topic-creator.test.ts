import { failure } from "@sordini/base";
import { expect, test, vi } from "vitest";
import { TopicCreator } from "../src/topic-creator.ts";

const caller = { address: "a:1", listener: "OUTSIDE", clientId: "", principal: "" };

test.each([
  { error: "INVALID_TOPIC_EXCEPTION", waits: false },
  { error: "TOPIC_ALREADY_EXISTS", waits: true },
] as const)("a topic refused with $error is waited for: $waits", async ({ error, waits }) => {
  const metadata = {
    setting: () => true,
    topicState: () => failure("UNKNOWN_TOPIC_OR_PARTITION", "there is none"),
  };
  const topics = [{ name: "a.b", ...failure(error, "refused") }];
  const submit = () => Promise.resolve({ kind: "createTopics", topics });
  const creator = new TopicCreator({ metadata, submit } as never);
  const untilKnown = vi.spyOn(creator, "untilKnown").mockResolvedValue();
  await creator.create(["a.b"], caller);
  expect(untilKnown).toHaveBeenCalledTimes(waits ? 1 : 0);
});
