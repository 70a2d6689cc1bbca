import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { PersistentList } from "../src/index.ts";

describe("PersistentList", () => {
  const parts = fc.array(fc.array(fc.nat(), { maxLength: 150 }), { maxLength: 6 });

  test("behaves like an array and leaves earlier versions unchanged", async () => {
    await fc.assert(
      fc.property(parts, fc.array(fc.nat()), (appends, seeds) => {
        let model: readonly number[] = [];
        let list = PersistentList.empty<number>();
        for (const values of appends) {
          const [listBefore, before] = [list, model];
          list = list.append(values);
          model = [...model, ...values];
          if (model.length > 0) {
            const changes = seeds.map((seed, i) => [seed % model.length, -1 - i] as const);
            list = list.setAll(changes);
            for (const [index, value] of changes) model = model.with(index, value);
          }
          expect(list.values()).toEqual(model);
          expect(list.size).toBe(model.length);
          expect(listBefore.values()).toEqual(before);
        }
        for (const index of [...model.keys(), model.length, -1, 0.5, Number.NaN]) {
          expect(list.get(index)).toBe(model[index]);
        }
      }),
    );
  });

  test("has a structure that depends only on its values", async () => {
    await fc.assert(
      fc.property(parts, (appends) => {
        const grown = appends.reduce((list, values) => list.append(values), empty);
        expect(grown).toEqual(empty.append(appends.flat()));
      }),
    );
  });

  test("throws when setting an invalid index", () => {
    const list = empty.append([1, 2]);
    for (const index of [2, 64, -1, 0.5]) {
      expect(() => list.setAll([[index, 0]])).toThrow(RangeError);
    }
  });
});

const empty = PersistentList.empty<number>();
