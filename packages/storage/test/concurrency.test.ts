import { expect, test } from "vitest";
import { allEndedOrThrow } from "../src/journal/concurrency.ts";
import { FileError } from "../src/ports/files.ts";

test("a full disk does not hide a failed one, whichever error comes first", async () => {
  const errors = [new FileError("ENOSPC", "The disk is full"), new FileError("EIO", "I/O error")];
  for (const ordered of [errors, errors.toReversed()]) {
    const writes = [Promise.resolve(), ...ordered.map((error) => Promise.reject(error))];
    await expect(allEndedOrThrow(writes)).rejects.toMatchObject({ code: "EIO" });
  }
});
