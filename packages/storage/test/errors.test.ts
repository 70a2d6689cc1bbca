import { AssertionError, MalformedError } from "@sordini/base";
import { expect, test } from "vitest";
import { DirectoryOfflineError, FileError, LogCorruptError, asStorageError } from "../src/index.ts";

test.each([
  new FileError("EIO", "input/output error"),
  new LogCorruptError("a batch is not what was written"),
  new DirectoryOfflineError("the disk failed"),
  new MalformedError("a malformed batch"),
])("%s is a storage error", (error) => {
  expect(asStorageError(error)).toBe(error);
});

test.each([new AssertionError("I15"), new TypeError("x is undefined"), "a string"])(
  "%s is a bug and is rethrown",
  (error) => {
    expect(() => asStorageError(error)).toThrow(error);
  },
);
