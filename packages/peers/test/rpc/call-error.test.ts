import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { toCallError } from "../../src/rpc/call-error.ts";

test.each([
  ["Bandwidth exhausted or memory limit exceeded", "broken"],
  ["A message of 2000000 bytes exceeds this method's limit of 1048576", "failed"],
])('RESOURCE_EXHAUSTED with "%s" has the kind %s', (details, kind) => {
  const error = Object.assign(new Error(details), { code: status.RESOURCE_EXHAUSTED, details });
  expect(toCallError(error).kind).toBe(kind);
});
