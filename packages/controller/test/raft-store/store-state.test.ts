import { crc32c, viewOf } from "@sordini/base";
import { expect, test } from "vitest";
import { decodeState, encodeState, type StoreState } from "../../src/raft-store/store-state.ts";

test("a state of a development version is refused, and is not reported as corrupt", () => {
  const state: StoreState = {
    generation: 1,
    clusterId: "cluster",
    directoryId: "directory",
    hardState: { term: 2, vote: null },
    base: { index: 0, term: 0, crc: 0 },
    last: { index: 9, term: 2, crc: 1 },
    commit: 7,
    unverifiedUpTo: null,
    voteLost: false,
    formatting: false,
  };
  const bytes = encodeState(state, crc32c);
  expect(decodeState(bytes, crc32c)).toEqual(state);
  const old = bytes.slice();
  viewOf(old).setInt16(10, 2);
  viewOf(old).setUint32(0, crc32c(old.subarray(4)));
  expect(() => decodeState(old, crc32c)).toThrow("has format version 2");
});
