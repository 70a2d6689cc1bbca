import { ContradictionError } from "@sordini/controller";
import { KeyValueStoreError } from "@sordini/storage";
import { expect, test } from "vitest";
import { describeControllerFailure } from "../src/controller-node.ts";

test("a controller that stops on a full disk says what to do", () => {
  const full = new KeyValueStoreError("ENOSPC", "IO error: /m/log/000003.log: No space left");
  expect(describeControllerFailure(full)).toBe(
    "IO error: /m/log/000003.log: No space left; " +
      "no data was lost: free some disk space, then retry",
  );
});

test("a mistake of our own is no reason to stop in good order: it ends the process", () => {
  expect(() => describeControllerFailure(new TypeError("x is undefined"))).toThrow(TypeError);
});

test("one whose metadata log contradicts itself names the way on", () => {
  expect(
    describeControllerFailure(new ContradictionError("entry 9 contradicts the entries before it (why)")),
  ).toBe(
    "entry 9 contradicts the entries before it (why), as after folders came back from old " +
      "copies: `sordini quorum recover` goes on from before it, or from another folder",
  );
});
