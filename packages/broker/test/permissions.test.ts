import { expect, test } from "vitest";
import type { MetadataView } from "../src/api.ts";
import { Permissions } from "../src/requests/authorizer.ts";

test("a denial shortens the principal, because a response repeats it for each partition", () => {
  const authorizer = { authorize: () => false, authorizeAny: () => false };
  const principal = `User:${"x".repeat(40_000)}`;
  const caller = { address: "10.0.0.1:1", listener: "CLIENT", clientId: "", principal };
  const permissions = new Permissions(authorizer, caller, { isCaughtUp: true } as MetadataView);
  const denial = permissions.check("write", { type: "topic", name: "t" });
  expect(denial?.message).toMatch(/^User:x{1,250}\.\.\. lacks the write permission on topic t$/);
});
