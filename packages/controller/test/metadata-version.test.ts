import { metadataVersionOf } from "@sordini/metadata";
import { expect, test } from "vitest";
import { TestBroker } from "./test-broker.ts";
import { type Node, resolved, World } from "./world.ts";

// These tests mix two releases in one cluster. The older supports metadata.version 1, and the newer
// supports up to 2.

function finalize(world: World, { controller }: Node, level = 2) {
  return resolved(
    world.time,
    controller.submit({ kind: "updateFeatures", validateOnly: false, metadataVersion: level }),
  );
}

async function restart(world: World, node: Node, supportedLevel: number): Promise<void> {
  node.crash();
  node.supportedLevel = supportedLevel;
  await node.start();
  await world.active();
  await world.time.runFor(1_000);
}

/** Connects the broker and waits until it is registered or rejected. */
async function connect(world: World, broker: TestBroker, supportedLevel?: number): Promise<void> {
  const changes = supportedLevel === undefined ? {} : { supportedLevel };
  broker.connect(await world.active(), changes);
  await world.time.runUntil(() => broker.accepts > 0 || broker.rejections.length > 0);
}

function levels(world: World): number[] {
  return world.nodes.map(({ controller }) => metadataVersionOf(controller.image));
}

test("a new cluster starts at the newest level that its controllers support", async () => {
  const world = await World.started({ supportedLevel: 2 });
  await world.time.runUntil(() => levels(world).every((level) => level === 2));
});

test("a cluster is upgraded node by node, and then finalized", async () => {
  const world = await World.started();
  await connect(world, new TestBroker(1));
  expect(await finalize(world, await world.active(), 1)).toMatchObject({ metadataVersion: 1 });

  for (const id of [1, 2]) await restart(world, world.node(id), 2);
  // Controller 3 is not upgraded yet, so finalizing must fail.
  const early = await finalize(world, await world.active(), 2);
  expect(early).toMatchObject({ error: "INVALID_UPDATE_VERSION" });
  expect(early).toMatchObject({ message: expect.stringMatching(/Controller 3 .*up to 1, not 2/) });

  await restart(world, world.node(3), 2);
  const late = await finalize(world, await world.active());
  expect(late).toMatchObject({ message: expect.stringMatching(/Broker 1 .*up to 1, not 2/) });
  await connect(world, new TestBroker(1, 2), 2);
  expect(await finalize(world, await world.active())).toMatchObject({ metadataVersion: 2 });
  await world.time.runUntil(() => levels(world).every((level) => level === 2));
});

test("a node that does not support the finalized level is refused with the reason", async () => {
  const world = await World.started({ supportedLevel: 2 });
  await world.time.runUntil(() => levels(world).every((level) => level === 2));
  const broker = new TestBroker(4);
  await connect(world, broker);
  expect(broker.rejections).toMatchObject([
    {
      error: "UNSUPPORTED_VERSION",
      message: expect.stringContaining("Broker 4 supports metadata.version up to 1"),
    },
  ]);
  const old = world.nodes.find((node) => !node.controller.isActive) as Node;
  await restart(world, old, 1);
  expect(String(old.failure)).toContain("this controller supports up to 1: upgrade it");
});

test("finalizing fails while a voter has not reported its level", async () => {
  const world = await World.started();
  for (const node of world.nodes) node.crash();
  for (const node of world.nodes.slice(0, 2)) {
    node.supportedLevel = 2;
    await node.start();
  }
  expect(await finalize(world, await world.active())).toMatchObject({
    message: expect.stringContaining("Controller 3 has not reported its metadata.version"),
  });
});
