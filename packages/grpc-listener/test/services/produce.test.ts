import { type Budget, FairScheduler, pendingBytesMax } from "@sordini/base";
import type { ProduceDone } from "@sordini/broker";
import type { clientService, ProduceRequestMessage, ResponseOf } from "@sordini/rpc";
import { plaintextIdentity } from "@sordini/security";
import { expect, test } from "vitest";
import {
  clientShare,
  costPerTickMax,
  entryOverheadBytes,
  produceWindowBytesMax,
} from "../../src/limits.ts";
import { contextsOn } from "../../src/services/request-context.ts";
import {
  createResultBudget,
  type ProduceContext,
  ProduceSession,
} from "../../src/services/produce.ts";

type Response = ResponseOf<typeof clientService.produce>;

// The client in these tests reads a response only when the test calls its entry in `unsent`.

const success = { baseOffset: 0, logStart: 0, appendTimeMs: -1 };

class Client {
  readonly written: Response[] = [];
  readonly unsent: (() => void)[] = [];
  readonly pending: ProduceDone[] = [];
  readonly resultBudget: Budget;
  #receive: (message: ProduceRequestMessage) => void = () => undefined;
  #soon: (() => void)[] = [];
  refusal: string | null = null;

  constructor(resultBudget = createResultBudget(), peer = "client:1") {
    this.resultBudget = resultBudget;
    const broker: ProduceContext["broker"] = {
      produce: ({ onResult }: { onResult: ProduceDone }) => {
        this.pending.push(onResult);
        return new Promise<never>(() => undefined);
      },
      canAccept: () => true,
      produceAllowance: () => Number.POSITIVE_INFINITY,
      onceAccepting: () => undefined,
    };
    const timers = { soon: (callback: () => void) => void this.#soon.push(callback) };
    const scheduler = new FairScheduler({ timers, costPerTick: costPerTickMax });
    const failed = () => ({ errorCode: 1, errorMessage: "no", currentLeader: null });
    const stream = {
      on: (event: string, listener: never) => {
        if (event === "data") this.#receive = listener;
      },
      write: (message: Response, unsent: () => void) => {
        this.written.push(message);
        this.unsent.push(unsent);
        return false;
      },
      getPeer: () => peer,
      metadata: { get: () => [] },
      identity: plaintextIdentity,
      principal: "User:ANONYMOUS",
      end: () => undefined,
      emit: (_event: "error", error: Error) => {
        this.refusal = error.message;
        return true;
      },
    };
    void new ProduceSession(
      { broker, scheduler, failed, resultBudget },
      stream,
      contextsOn("CLIENTS")(stream).caller,
    );
    this.tick();
  }

  send(partitionCount: number, bytes = 0): void {
    const recordSets = [new Uint8Array(bytes)];
    const partition = { topicId: "t", partition: 0, leaderEpoch: -1, recordSets };
    const partitions = Array.from({ length: partitionCount }, () => partition);
    this.#receive({ requestId: 1, acks: 1, timeoutMs: 0, transactionalId: "", partitions });
  }

  complete(count: number): void {
    const done = this.pending.shift();
    for (let index = 0; index < count; index++) done?.(index, success);
    this.tick();
  }

  tick(): void {
    for (const callback of this.#soon.splice(0)) callback();
  }
}

const resultsMax = (pendingBytesMax * clientShare) / entryOverheadBytes;

test("one response is in flight at a time, and later results share the next one", () => {
  const client = new Client();
  client.send(1);
  client.send(2);
  client.complete(1);
  client.complete(2);
  expect(client.written.map(({ results }) => results?.length)).toEqual([0]);
  client.unsent.shift()?.();
  client.tick();
  expect(client.written.map(({ results }) => results?.length)).toEqual([0, 3]);
});

test("a client that never reads is evicted when its unsent results exceed the budget", () => {
  const client = new Client();
  for (let sent = 0; sent + 1000 <= resultsMax; sent += 1000) {
    client.send(1000);
    client.complete(1000);
  }
  expect(client.refusal).toBeNull();
  client.send(1000);
  expect(client.refusal).toMatch(/Unsent produce results exceed .* on this connection/);
  expect(client.resultBudget.used).toBe(0);
});

test("many results are split into several messages, and the last one grants the credit", () => {
  const client = new Client();
  const count = costPerTickMax + 1;
  client.send(count, 7);
  client.complete(count);
  for (let message = 0; message < 2; message++) {
    client.unsent.shift()?.();
    client.tick();
  }
  const [, first, last] = client.written;
  expect(first).toMatchObject({ creditBytes: 0 });
  expect(first?.results).toHaveLength(costPerTickMax);
  expect(last).toMatchObject({ creditBytes: 7 * count });
  expect(last?.results).toHaveLength(1);
});

test("batches count as unacknowledged until their results have been sent", () => {
  const client = new Client();
  for (let count = 0; count < 2; count++) {
    client.send(1, produceWindowBytesMax);
    client.complete(1);
  }
  client.send(1, 1);
  expect(client.refusal).toMatch(/More than \d+ bytes of batches are unacknowledged/);
});

test("a client that reads its responses is never refused", () => {
  const client = new Client();
  for (let round = 0; round < 100; round++) {
    client.send(1000, produceWindowBytesMax / 1000);
    client.complete(1000);
    for (const unsent of client.unsent.splice(0)) unsent();
    client.tick();
    for (const unsent of client.unsent.splice(0)) unsent();
  }
  expect(client.refusal).toBeNull();
  expect(client.resultBudget.used).toBe(0);
});

test("the streams of one connection share a budget, and another connection has its own", () => {
  const resultBudget = createResultBudget();
  const [one, two] = [new Client(resultBudget), new Client(resultBudget)];
  const good = new Client(resultBudget, "friend:2");
  good.send(1);
  one.send(resultsMax - 1);
  two.send(2);
  expect([one.refusal === null, two.refusal, good.refusal]).toEqual([false, null, null]);
});
