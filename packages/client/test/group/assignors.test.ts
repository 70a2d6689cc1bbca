import { consumerSubscription } from "@sordini/wire";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { assign, cooperativeSticky, type Subscriber } from "../../src/group/classic/assignors.ts";
import { decodeSubscriber } from "../../src/group/classic/member-data.ts";

function member(id: number, partitions: readonly number[], generation = 1): Subscriber {
  const owned = partitions.map((partition) => ({ topic: "t", partition }));
  return { memberId: `m${id}`, instanceId: null, topics: new Set(["t"]), owned, generation };
}

test("cooperative-sticky balances in two rounds, and moves only released partitions", async () => {
  const owners = fc.array(fc.nat(6), { maxLength: 40, size: "max" });
  const property = fc.property(owners, fc.integer({ min: 1, max: 9 }), (ownerIds, length) => {
    const members = Array.from({ length }, (_, id) =>
      member(
        id,
        ownerIds.flatMap((owner, partition) => (owner === id ? [partition] : [])),
      ),
    );
    const first = [...assign(cooperativeSticky, members, () => ownerIds.length).portions];
    for (const [id, [, portion]] of first.entries()) {
      const before = portion.map(({ partition }) => ownerIds[partition] ?? id);
      expect(before.filter((owner) => owner !== id && owner < length)).toEqual([]);
    }
    const rejoined = first.map(([each, owned]) => ({ ...each, owned }));
    const portions = [
      ...assign(cooperativeSticky, rejoined, () => ownerIds.length).portions.values(),
    ];
    const sizes = portions.map((portion) => portion.length);
    expect(portions.flat()).toHaveLength(ownerIds.length);
    expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
  });
  await fc.assert(property);
});

test("an owner from a later generation wins", () => {
  const { portions } = assign(cooperativeSticky, [member(0, [0], 5), member(1, [0], 4)], () => 1);
  expect([...portions.values()].map(({ length }) => length)).toEqual([1, 0]);
});

test("the generation of an older Java member is read from its user data", () => {
  const userData = Uint8Array.of(0, 0, 0, 7);
  const metadata = consumerSubscription.encode({ topics: ["t"], userData }, 1);
  expect(decodeSubscriber({ memberId: "m", groupInstanceId: null, metadata }).generation).toBe(7);
});
