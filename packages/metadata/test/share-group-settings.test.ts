import { isFailure, Prng } from "@sordini/base";
import { expect, test } from "vitest";
import { emptyImage, plan, replay, shareGroupSettings } from "../src/index.ts";
import { contextWith } from "./histories.ts";

/** Returns the settings of a group after a change, or the result if the change is refused. */
function configure(key: string, value: string) {
  const changes = [{ resource: { type: "group", name: "g" }, key, value }] as const;
  const command = { kind: "alterConfigs", changes, validateOnly: false } as const;
  const planned = plan(emptyImage, command, contextWith(new Prng(1)));
  if (isFailure(planned) || planned.records.length === 0) return planned;
  const image = planned.records.reduce((before, record) => replay(before, record), emptyImage);
  const staticConfigs = new Map([["group.share.delivery.count.limit", "7"]]);
  return shareGroupSettings(image, "g", { staticConfigs });
}

test.each([
  ["share.record.lock.duration.ms", "1000", { lockDurationMs: 1_000, deliveryCountLimit: 7 }],
  ["share.delivery.count.limit", "1", { deliveryCountLimit: 1, backoffMs: 0 }],
  ["share.delivery.count.limit", "1000", { deliveryCountLimit: 1_000 }],
  ["share.auto.offset.reset", "by_duration:P1DT1H1M1.5S", { offsetReset: 90_061_500 }],
  ["share.isolation.level", "read_committed", { isolation: "readCommitted" }],
  ["sordini.share.retry.backoff.ms", "900000", { backoffMs: 900_000, backoffMsMax: 900_000 }],
  ["errors.deadletterqueue.topic.name", "failed", { deadLetterTopic: "failed" }],
  ["errors.deadletterqueue.topic.name", "", { deadLetterTopic: null }],
])("%s=%s takes effect", (key, value, expected) => {
  expect(configure(key, value)).toMatchObject(expected);
});

test.each([
  ["share.record.lock.duration.ms", "60001"],
  ["share.delivery.count.limit", "0"],
  ["share.session.timeout.ms", "1000"],
  ["share.auto.offset.reset", "by_duration:PT"],
  ["share.auto.offset.reset", "none"],
  ["errors.deadletterqueue.topic.name", "__consumer_offsets"],
])("%s=%s is refused", (key, value) => {
  expect(configure(key, value)).toMatchObject({
    reply: { results: [{ error: "INVALID_CONFIG" }] },
  });
});
