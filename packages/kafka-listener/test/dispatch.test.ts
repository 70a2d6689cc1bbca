import { apis, encodeRequest } from "@sordini/wire";
import { expect, test } from "vitest";
import { ClosingError } from "../src/connections/closing-error.ts";
import { dispatch } from "../src/dispatch.ts";

test("an answer that cannot be written ends its connection, and not the process", async () => {
  const groups = [
    { groupId: "€".repeat(11_000), protocolType: "", state: "Empty", type: "classic" },
  ];
  const broker = { groups: { list: () => Promise.resolve(groups) } };
  const header = { apiVersion: 0, correlationId: 1, clientId: "" };
  const frame = Buffer.concat(encodeRequest(apis.listGroups, header, {})).subarray(4);
  const answer = dispatch(frame, { broker, callerOf: () => ({}) } as never, {} as never);
  await expect(answer).rejects.toThrow(ClosingError);
  await expect(answer).rejects.toThrow("ListGroups v0 cannot be written: a string of 33000 bytes");
});
