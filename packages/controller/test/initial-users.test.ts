import { userNamesOf } from "@sordini/metadata";
import { expect, test } from "vitest";
import { TestBroker } from "./test-broker.ts";
import { type Node, resolved, World } from "./world.ts";

const key = "ab".repeat(32);
const keys = { salt: "01", iterations: 4096, storedKey: key, serverKey: key };
const initialUsers = [{ user: "admin", mechanism: "SCRAM-SHA-256", ...keys }];

const usersOn = ({ controller }: Node) => userNamesOf(controller.image.scram);

test("S18: the users exist when the first broker is accepted, and are created once", async () => {
  const world = new World({ initialUsers });
  for (const node of world.nodes) await node.start();
  const first = await world.active();
  const broker = new TestBroker(1);
  broker.connect(first);
  await world.time.runUntil(() => broker.accepts > 0);
  expect(usersOn(first)).toEqual(["admin"]);

  const changes = [{ user: "admin", set: [], remove: null }];
  await resolved(world.time, first.controller.submit({ kind: "alterUsers", changes }));
  await world.kill(first);
  const second = await world.active();
  await world.time.runFor(1_000);
  expect(usersOn(second)).toEqual([]);
});
