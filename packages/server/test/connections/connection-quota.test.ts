import { expect, test } from "vitest";
import { Admission, type Admitted } from "../../src/connections/connection-quota.ts";

// A house of four, three of one address.

class House {
  nowMs = 0;
  readonly sentAway: string[] = [];
  readonly said: unknown[] = [];
  readonly admission: Admission;

  constructor() {
    const silent = (): void => undefined;
    const warn = (fact: string, fields: unknown): void => void this.said.push([fact, fields]);
    const log = { debug: silent, info: silent, warn, error: silent };
    const limits = {
      ...{ connectionsMax: 4, connectionsPerAddressMax: 3 },
      whenFull: "the house is full",
      whenAddressIsFull: "three of one address",
    };
    this.admission = new Admission(limits, log, () => this.nowMs);
  }

  enter(name: string, address: string): Admitted | null {
    return this.admission.admit({ address, sendAway: () => this.sentAway.push(name) });
  }
}

test("a full house refuses whoever comes while everybody has work, and says so once", () => {
  const house = new House();
  for (const name of ["a", "b", "c"]) house.enter(name, "stranger")?.onIdle(false);
  const good = house.enter("good", "friend");
  good?.onIdle(false);
  house.nowMs = 60_000;
  expect(house.enter("d", "stranger")).toBeNull();
  expect(house.enter("e", "another")).toBeNull();
  expect(house.said).toEqual([
    ["a connection was refused: three of one address", { address: "stranger", limit: 3 }],
  ]);
  good?.onGone();
  good?.onGone(); // said twice, counted once
  expect(house.admission.count).toBe(3);
  expect(house.enter("f", "another")).not.toBeNull();
});

test("a newcomer takes the place of whoever is idle for longest, and not of somebody new", () => {
  const house = new House();
  house.enter("a", "stranger");
  house.nowMs = 1000;
  house.enter("b", "stranger")?.onIdle(false);
  const later = house.enter("c", "stranger");
  house.enter("d", "another");
  expect(house.enter("e", "friend")).toBeNull(); // nobody is idle for long enough
  house.nowMs = 5000;
  expect(house.enter("e", "friend")).not.toBeNull();
  later?.onIdle(false);
  house.nowMs = 5100;
  later?.onIdle(true); // begins anew
  expect(house.enter("f", "friend")).not.toBeNull();
  expect(house.sentAway).toEqual(["a", "d"]);
});

test("an address that has all its places gives one of its own", () => {
  const house = new House();
  house.enter("old", "friend");
  house.nowMs = 10;
  for (const name of ["a", "b", "c"]) house.enter(name, "stranger");
  house.nowMs = 5000;
  expect(house.enter("d", "stranger")).not.toBeNull();
  expect(house.sentAway).toEqual(["a"]);
});

test("other limits are for the next guest: nobody is sent away who has work", () => {
  const house = new House();
  for (const name of ["a", "b", "c", "d"]) house.enter(name, name)?.onIdle(false);
  house.admission.limit({ connectionsMax: 5, connectionsPerAddressMax: 1 });
  expect(house.enter("e", "a")).toBeNull();
  expect(house.enter("e", "e")).not.toBeNull();
  house.admission.limit({ connectionsMax: 2, connectionsPerAddressMax: 1 });
  expect(house.enter("f", "f")).toBeNull();
  expect(house.sentAway).toEqual([]);
  expect(house.admission.count).toBe(5);
});
