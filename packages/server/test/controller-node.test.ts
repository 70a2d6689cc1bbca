import { ContradictionError } from "@sordini/controller";
import { KeyValueStoreError } from "@sordini/storage";
import { expect, test } from "vitest";
import { describeControllerFailure } from "../src/controller-node.ts";

test("a full disk is reported with advice", () => {
  const full = new KeyValueStoreError("ENOSPC", "IO error: /m/log/000003.log: No space left");
  expect(describeControllerFailure(full)).toBe(
    "IO error: /m/log/000003.log: No space left; " +
      "no data was lost: free some disk space, then retry",
  );
});

test("a programming error is rethrown, so that the process exits immediately", () => {
  expect(() => describeControllerFailure(new TypeError("x is undefined"))).toThrow(TypeError);
});

test("a contradictory metadata log is reported with the recovery command", () => {
  expect(
    describeControllerFailure(
      new ContradictionError("entry 9 contradicts the entries before it (why)"),
    ),
  ).toBe(
    "entry 9 contradicts the entries before it (why). This can happen after directories are " +
      "restored from old backups. Run `sordini quorum recover` to continue from an earlier entry " +
      "or from another directory.",
  );
});
