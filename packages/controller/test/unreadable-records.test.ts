import { utf8Encode } from "@sordini/base";
import type { Command } from "@sordini/metadata";
import { expect, test } from "vitest";
import { TestBroker } from "./test-broker.ts";
import { resolved, World } from "./world.ts";

function setRetention(resource: { type: string; name: string }, value: string): Command {
  const changes = [{ resource, key: "log.retention.ms", value }];
  // The types forbid other resource types, but a request can carry any string.
  return { kind: "alterConfigs", changes, validateOnly: false } as Command;
}

test("an undecodable committed record stops the controller with a clear error", async () => {
  const world = await World.started();
  const { controller } = await world.active();
  const text = '[{"kind":"configSet","v":1,"resource":{"type":"BROKER","name":"1"}}]';
  controller.raft.propose(utf8Encode(text), () => undefined);
  await world.time.runFor(500);
  expect(String(world.nodes[0]?.failure)).toContain("Invalid metadata record 0 (configSet)");
});

test("a record that contradicts earlier ones stops the controller with a clear error", async () => {
  const world = await World.started();
  const { controller } = await world.active();
  const text = '[{"kind":"brokerChanged","v":1,"brokerId":7,"brokerEpoch":3,"fenced":true}]';
  controller.raft.propose(utf8Encode(text), () => undefined);
  await world.time.runFor(500);
  expect(String(world.nodes[0]?.failure)).toMatch(
    /^ContradictionError: entry \d+ contradicts .* before it \(broker 7 is not registered\)$/,
  );
});

test("commands and registrations that would produce an invalid record are rejected", async () => {
  const world = await World.started();
  const active = await world.active();
  const good = new TestBroker(1);
  good.connect(active);
  await world.time.runUntil(() => good.image.brokers.has(1));
  for (const type of ["BROKER", "", "any"]) {
    const reply = active.controller.submit(setRetention({ type, name: "1" }, "1000000"));
    expect(await resolved(world.time, reply)).toMatchObject({
      results: [{ error: "INVALID_REQUEST" }],
    });
  }
  for (const invalid of [
    { brokerId: -5 },
    { incarnationId: "no uuid" },
    { directoryIds: [""] },
    { endpoints: [{ listener: "GRPC", host: "localhost", port: -1 }] },
  ]) {
    const broker = new TestBroker(7);
    broker.connect(active, invalid);
    await world.time.runUntil(() => broker.rejections.length > 0);
    expect(broker.rejections[0]).toMatchObject({ error: "INVALID_REQUEST" });
  }
  await world.time.runFor(500);
  expect(world.nodes.map((node) => node.failure)).toEqual([null, null, null]);
});
