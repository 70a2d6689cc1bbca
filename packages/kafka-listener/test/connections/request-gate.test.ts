import { Budget, FairScheduler } from "@sordini/base";
import type { BrokerApi, Caller, Throttle } from "@sordini/broker";
import { plaintextIdentity, type SaslLogin, type SaslSession } from "@sordini/security";
import { apis, encodeRequest } from "@sordini/wire";
import { describe, expect, test, vi } from "vitest";
import { lengthBytes } from "../../src/connections/frames.ts";
import { ConnectionLogin } from "../../src/connections/login.ts";
import { RequestGate } from "../../src/connections/request-gate.ts";
import { drainingConnectionsMax, smallRequestBytesMax } from "../../src/limits.ts";
import { createRequestBudgets, KafkaServer } from "../../src/server.ts";

const header = { apiVersion: 9, correlationId: 1, clientId: "app" };
const body = { acks: 1, timeoutMs: 0, topicData: [] };
const request = Buffer.concat(encodeRequest(apis.produce, header, body));
const frame = request.subarray(lengthBytes);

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
    throttleIfInDebt: (caller: Caller) => debtors.push(caller),
  };

  session.login = { principal: "User:alice", isNode: false };
  new RequestGate(broker, login, createRequestBudgets()).canAccept(frame);

  expect(debtors).toMatchObject([{ principal: "User:alice", clientId: "app" }]);
});

test("a client in debt cannot leave any number of closed connections waiting", () => {
  const ignore = (): void => undefined;
  const timers = { soon: ignore, after: () => ({ cancel: ignore }) };
  const budget = () => new Budget<object>({ total: 1 << 25 });
  const inbound = new FairScheduler<object | string>({ timers });
  const budgets = { received: budget(), unread: budget(), ...createRequestBudgets(), inbound };
  const server = new KafkaServer({
    listener: "OUTSIDE",
    log: { debug: ignore, info: ignore, warn: ignore, error: ignore },
    budgets,
    clock: { monotonicMs: () => 0, wallMs: () => 0 },
    timers,
    requestBytesMax: 1_000,
    idleMsMax: 600_000,
  });
  const endlessDelay = () => ({ remainingMs: () => Infinity, cancel: ignore });
  const throttleIfInDebt = (_: Caller, throttle: Throttle) =>
    throttle.pause("producer_byte_rate", endlessDelay);
  server.open({ canAccept: () => true, throttleIfInDebt } as unknown as BrokerApi);
  const flow = { cork: ignore, uncork: ignore, end: ignore, pause: ignore, resume: ignore };
  const transport = { ...flow, write: ignore, destroy: ignore };

  for (let port = 0; port < drainingConnectionsMax + 10; port++) {
    const accepted = { address: `a:${port}`, identity: plaintextIdentity, onIdle: ignore };
    const connection = server.serve({ ...accepted, transport });
    connection.receive(request);
    connection.closed();
  }

  expect(budgets.received.used).toBe(drainingConnectionsMax * frame.length);
});

describe("when a user's decoded requests fill its budget", () => {
  const small = Uint8Array.of(0, apis.heartbeat.key);
  const large = new Uint8Array(smallRequestBytesMax + 1).fill(apis.fetch.key, 1);

  function fullBudget() {
    const budget = () => new Budget({ total: 100, principalOf: (principal) => principal });
    const budgets = { decoded: budget(), decodedReserve: budget(), waitingReserve: budget() };
    const login = { hasLoggedIn: true, caller: { principal: "User:a" } } as ConnectionLogin;
    const broker = { canAccept: () => true, onceAccepting: vi.fn(), throttleIfInDebt: vi.fn() };
    const connect = () => new RequestGate(broker, login, budgets);
    /** Starts a request on a connection that then closes, and returns a function that fails it. */
    const abandonRequest = (next = small) => {
      const { promise, reject } = Promise.withResolvers<void>();
      const sender = connect();
      expect(sender.canAccept(next)).toBe(true);
      sender.charge(80, promise);
      sender.close();
      return async () => {
        reject(new Error("The request is malformed"));
        await Promise.allSettled([promise]);
      };
    };
    return { budgets, connect, abandonRequest, endFirst: abandonRequest() };
  }

  test("S61: connections with large requests wait, unless they close", async () => {
    const { budgets, connect, endFirst } = fullBudget();
    const [waiting, closed] = [connect(), connect()];
    expect([waiting.canAccept(large), closed.canAccept(large)]).toEqual([false, false]);

    const woken: string[] = [];
    closed.onceAccepting(() => woken.push("closed"));
    waiting.onceAccepting(() => woken.push("waiting"));
    closed.close();
    await endFirst();
    expect([woken, budgets.decoded.used]).toEqual([["waiting"], 0]);
  });

  test("writes and small requests start until they have filled the reserve", () => {
    const { connect, abandonRequest } = fullBudget();
    const starts = () => [frame, small, large].map((next) => connect().canAccept(next));
    expect(starts()).toEqual([true, true, false]);
    abandonRequest();
    expect(starts()).toEqual([false, false, false]);
  });

  test.each([apis.fetch, apis.shareFetch, apis.joinGroup, apis.syncGroup])(
    "small $name requests, which may wait, cannot fill the reserve of writes",
    ({ key }) => {
      const { connect, abandonRequest } = fullBudget();
      const waiting = Uint8Array.of(0, key);
      abandonRequest(waiting);
      const starts = [frame, small, waiting].map((next) => connect().canAccept(next));
      expect(starts).toEqual([true, true, false]);
    },
  );

  test.each([[[0, 1]], [[1, 0]]])(
    "either release wakes a small request once (%j)",
    async (order) => {
      const { connect, abandonRequest, endFirst } = fullBudget();
      const ends = [endFirst, abandonRequest()];
      const [waiting, wake] = [connect(), vi.fn()];
      expect(waiting.canAccept(small)).toBe(false);
      waiting.onceAccepting(wake);
      for (const index of order) {
        await ends[index]!();
        expect(wake).toHaveBeenCalledOnce();
        expect(waiting.canAccept(small)).toBe(true);
      }
    },
  );
});
