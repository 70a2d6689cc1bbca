import { type Budget, FairScheduler } from "@sordini/base";
import type { BrokerApi, ProduceDone } from "@sordini/broker";
import type { clientService, ProduceRequestMessage, ResponseOf } from "@sordini/rpc";
import { expect, test } from "vitest";
import {
  clientShare,
  costPerTickMax,
  entryOverheadBytes,
  produceResultsBytesMax,
  produceWindowBytesMax,
} from "../../src/limits.ts";
import { contextsOn } from "../../src/services/request-context.ts";
import { createResultBudget, ProduceSession } from "../../src/services/produce.ts";

type Response = ResponseOf<typeof clientService.produce>;

// A client that sends without reading: nothing that is written is ever taken.

const success = { baseOffset: 0, logStart: 0, appendTimeMs: -1 };

class Client {
  readonly written: Response[] = [];
  readonly taken: (() => void)[] = [];
  readonly asked: ProduceDone[] = [];
  readonly owed: Budget;
  #receive: (message: ProduceRequestMessage) => void = () => undefined;
  #soon: (() => void)[] = [];
  refusal: string | null = null;

  constructor(owed = createResultBudget(), peer = "stranger:1") {
    this.owed = owed;
    const broker: Pick<BrokerApi, "produce" | "canAccept" | "onceAccepting"> = {
      produce: ({ onResult }: { onResult: ProduceDone }) => {
        this.asked.push(onResult);
        return new Promise<never>(() => undefined);
      },
      canAccept: () => true,
      onceAccepting: () => undefined,
    };
    const timers = { soon: (callback: () => void) => void this.#soon.push(callback) };
    const scheduler = new FairScheduler({ timers, costPerTick: costPerTickMax });
    const failed = () => ({ errorCode: 1, errorMessage: "no", currentLeader: null });
    const stream = {
      on: (event: string, listener: never) => {
        if (event === "data") this.#receive = listener;
      },
      write: (message: Response, taken: () => void) => {
        this.written.push(message);
        this.taken.push(taken);
        return false;
      },
      getPeer: () => peer,
      metadata: { get: () => [] },
      end: () => undefined,
      emit: (_event: "error", error: Error) => {
        this.refusal = error.message;
        return true;
      },
    };
    void new ProduceSession(
      { broker, scheduler, failed, owed },
      stream,
      contextsOn("CLIENTS")(stream).caller,
    );
    this.turn();
  }

  send(partitionCount: number, bytes = 0): void {
    const runs = [new Uint8Array(bytes)];
    const partition = { topicId: "t", partition: 0, leaderEpoch: -1, runs };
    const partitions = Array.from({ length: partitionCount }, () => partition);
    this.#receive({ requestId: 1, acks: 1, timeoutMs: 0, partitions });
  }

  answer(count: number): void {
    const done = this.asked.shift();
    for (let index = 0; index < count; index++) done?.(index, success);
    this.turn();
  }

  turn(): void {
    for (const callback of this.#soon.splice(0)) callback();
  }
}

const resultsMax = (produceResultsBytesMax * clientShare) / entryOverheadBytes;

test("one answer is under way at a time, and the rest is gathered", () => {
  const client = new Client();
  client.send(1);
  client.send(2);
  client.answer(1);
  client.answer(2);
  expect(client.written.map(({ results }) => results?.length)).toEqual([0]);
  client.taken.shift()?.();
  client.turn();
  expect(client.written.map(({ results }) => results?.length)).toEqual([0, 3]);
});

test("whoever never reads answers runs into what may be owed, although all are known", () => {
  const client = new Client();
  for (let sent = 0; sent + 1000 <= resultsMax; sent += 1000) {
    client.send(1000);
    client.answer(1000);
  }
  expect(client.refusal).toBeNull();
  client.send(1000);
  expect(client.refusal).toMatch(/Unsent produce results exceed .* on this connection/);
  expect(client.owed.used).toBe(0);
});

test("what has gathered leaves in messages of so many results, and credit with the last", () => {
  const client = new Client();
  const count = costPerTickMax + 1;
  client.send(count, 7);
  client.answer(count);
  for (let message = 0; message < 2; message++) {
    client.taken.shift()?.();
    client.turn();
  }
  const [, first, last] = client.written;
  expect(first).toMatchObject({ creditBytes: 0 });
  expect(first?.results).toHaveLength(costPerTickMax);
  expect(last).toMatchObject({ creditBytes: 7 * count });
  expect(last?.results).toHaveLength(1);
});

test("batches count as unanswered until their answer has left", () => {
  const client = new Client();
  for (let count = 0; count < 2; count++) {
    client.send(1, produceWindowBytesMax);
    client.answer(1);
  }
  client.send(1, 1);
  expect(client.refusal).toMatch(/more than \d+ bytes of batches without an answer/);
});

test("whoever reads may go on for ever", () => {
  const client = new Client();
  for (let round = 0; round < 100; round++) {
    client.send(1000, produceWindowBytesMax / 1000);
    client.answer(1000);
    for (const taken of client.taken.splice(0)) taken();
    client.turn();
    for (const taken of client.taken.splice(0)) taken();
  }
  expect(client.refusal).toBeNull();
  expect(client.owed.used).toBe(0);
});

test("the streams of one connection share its bound, another connection has its own", () => {
  const owed = createResultBudget();
  const [one, two] = [new Client(owed), new Client(owed)];
  const good = new Client(owed, "friend:2");
  good.send(1);
  one.send(resultsMax - 1);
  two.send(2);
  expect([one.refusal === null, two.refusal, good.refusal]).toEqual([false, null, null]);
});
