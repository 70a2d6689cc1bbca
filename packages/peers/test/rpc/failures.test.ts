import { expect, test } from "vitest";
import { sendable, toServiceError, toStatusError } from "../../src/rpc/index.ts";

const refused = { errorCode: 42, message: "no", controllerId: -1 };

test.each([toServiceError(refused), toStatusError("NOT_FOUND", "no such service")])(
  "a status error of a handler is sent to the client: %s",
  (error) => {
    expect(sendable(error)).toBe(error);
  },
);

test.each([new RangeError("I15"), new TypeError("x is undefined")])(
  "any other error is rethrown: %s",
  (error) => {
    expect(() => sendable(error)).toThrow(error);
  },
);
