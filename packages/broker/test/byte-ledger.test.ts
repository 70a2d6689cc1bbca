import { expect, test } from "vitest";
import { Account, ByteLedger, type Holder } from "../src/admission/byte-ledger.ts";

// Three connections and a ledger of 100 bytes, 60 a connection, room below 30 and 50.

const limits = {
  ...{ connectionBytesMax: 60, bytesMax: 100, connectionRoomBytes: 30, roomBytes: 50 },
  ...{ shareBytes: 10, stallMsMax: 1000, what: "bytes are held" },
};

class World {
  nowMs = 0;
  readonly ledger = new ByteLedger(limits, () => this.nowMs);
  readonly gaveUp: string[] = [];

  holder(name: string, account: Account): Holder {
    const holder: Holder = {
      ...{ account, heldBytes: 0, changedMs: 0 },
      giveUp: () => {
        this.gaveUp.push(name);
        this.ledger.release(holder, holder.heldBytes);
      },
    };
    return holder;
  }
}

test("who goes over a connection's limit costs its largest holder, not the last one", () => {
  const world = new World();
  const account = new Account();
  const [large, small] = [world.holder("large", account), world.holder("small", account)];
  world.ledger.hold(large, 50);
  world.ledger.hold(small, 11);
  expect(world.gaveUp).toEqual(["large"]);
  expect(world.ledger.heldBytes).toBe(11);
});

test("who fills the whole ledger pays, and who holds little does not", () => {
  const world = new World();
  const [one, two, good] = [new Account(), new Account(), new Account()];
  world.ledger.hold(world.holder("one", one), 48);
  world.ledger.hold(world.holder("two", two), 50);
  world.ledger.hold(world.holder("good", good), 5);
  expect(world.gaveUp).toEqual(["two"]);
});

test("there is no room before anybody has to go, but for who holds less than its share", () => {
  const world = new World();
  const [one, two, good] = [new Account(), new Account(), new Account()];
  const first = world.holder("one", one);
  world.ledger.hold(first, 29);
  expect(world.ledger.hasRoom(one)).toBe(true);
  world.ledger.hold(first, 1);
  expect(world.ledger.hasRoom(one)).toBe(false);
  world.ledger.hold(world.holder("two", two), 25);
  expect(world.ledger.hasRoom(two)).toBe(false);
  expect(world.ledger.hasRoom(good)).toBe(true);

  const told: string[] = [];
  world.ledger.onceRoom(one, () => told.push("one"));
  const forget = world.ledger.onceRoom(one, () => told.push("never"));
  forget();
  world.ledger.release(first, 10);
  expect(told).toEqual(["one"]);
});

test("what does not move for long gives up, what moves does not", () => {
  const world = new World();
  const account = new Account();
  const [still, moving] = [world.holder("still", account), world.holder("moving", account)];
  world.ledger.hold(still, 10);
  world.ledger.hold(moving, 10);
  world.nowMs = 900;
  world.ledger.release(moving, 1);
  world.nowMs = 1100;
  world.ledger.sweep();
  expect(world.gaveUp).toEqual(["still"]);
});
