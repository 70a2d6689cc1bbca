import type { Caller } from "@sordini/broker";
import { plaintextIdentity, type SaslLogin, type SaslSession } from "@sordini/security";
import { apis, encodeRequest } from "@sordini/wire";
import { expect, test } from "vitest";
import { lengthBytes } from "../../src/connections/frames.ts";
import { ConnectionLogin } from "../../src/connections/login.ts";
import { RequestGate } from "../../src/connections/request-gate.ts";

test("a Produce request right after a SASL login waits for the debt of that user", () => {
  const session = { login: null as SaslLogin | null };
  const login = new ConnectionLogin({
    identity: { ...plaintextIdentity, sasl: session as SaslSession },
    address: "a:1",
    listener: "OUTSIDE",
    close: () => undefined,
  });
  const debtors: Caller[] = [];
  const broker = {
    canAccept: () => true,
    onceAccepting: () => undefined,
    produceAllowance: (caller: Caller) => debtors.push(caller),
  };
  const header = { apiVersion: 9, correlationId: 1, clientId: "app" };
  const body = { acks: 1, timeoutMs: 0, topicData: [] };
  const frame = Buffer.concat(encodeRequest(apis.produce, header, body)).subarray(lengthBytes);

  session.login = { principal: "User:alice", isNode: false };
  new RequestGate(broker, login).canAccept(frame);

  expect(debtors).toMatchObject([{ principal: "User:alice", clientId: "app" }]);
});
