import { readBatchHeader } from "@sordini/records";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import {
  Client,
  type Producer,
  ProducerFencedError,
  SerializationError,
  SordiniError,
  TimeoutError,
  TransactionAbortedError,
  type TransactionalProducer,
  TransactionOutcomeUnknownError,
} from "../../src/index.ts";
import { FakeCluster } from "../fake/fake-cluster.ts";
import type { EndVerdict, FakeCoordinator } from "../fake/fake-coordinator.ts";

let cluster: FakeCluster;
let coordinator: FakeCoordinator;
let client: Client;
let producer: TransactionalProducer;

beforeEach(async () => {
  cluster = await FakeCluster.start(1);
  cluster.createTopic("t", 1);
  ({ coordinator } = cluster);
  client = new Client({ bootstrap: cluster.bootstrap });
  producer = client.producer({ transactionalId: "id" });
});

afterEach(async () => {
  await client.close({ timeoutMs: 0 });
  cluster.close();
});

async function transactionWith(...values: string[]) {
  const tx = await producer.transaction();
  for (const value of values) await tx.send("t", { value });
  return tx;
}

async function commit(...values: string[]): Promise<void> {
  await (await transactionWith(...values)).commit();
}

/** Returns "id/epoch#sequence" of each stored batch. All of them must be transactional. */
function stamps(): string[] {
  return cluster.log("t").batches.map(({ bytes }) => {
    const { producerId, producerEpoch, baseSequence, isTransactional } = readBatchHeader(bytes, 0);
    expect(isTransactional).toBe(true);
    return `${producerId}/${producerEpoch}#${baseSequence}`;
  });
}

function errorOf(promise: Promise<unknown>): Promise<unknown> {
  return promise.then(
    () => null,
    (error: unknown) => error,
  );
}

/** Treats the next request to end a transaction as `verdict`, and calls `meanwhile` after it. */
function interfereOnce(verdict: EndVerdict, meanwhile: () => void = () => {}): void {
  coordinator.onEnd = () => {
    coordinator.onEnd = () => {
      meanwhile();
      coordinator.onEnd = () => "serve";
      return "serve";
    };
    return verdict;
  };
}

describe("a transaction", () => {
  test("has its own epoch and sequences, also when the producer id changes (I34)", async () => {
    coordinator.lastEpoch = 1;
    await commit("a", "b");
    await commit("c");
    await commit("d", "e");
    expect(stamps()).toEqual(["7/0#0", "7/0#1", "7/1#0", "8/0#0", "8/0#1"]);
    expect(coordinator.requests).toEqual(["init", "commit 7/0", "commit 7/1", "commit 8/0"]);
  });

  test("costs no request if it is empty", async () => {
    const tx = await producer.transaction();
    await tx.sendMany("t", []);
    await tx.sendOffsets("group", []);
    await tx.commit();
    await (await producer.transaction()).abort();
    expect(coordinator.requests).toEqual(["init"]);
  });

  test("commits only after all of its writes, without lingering", async () => {
    producer = client.producer({ transactionalId: "id", lingerMs: 600_000 });
    const tx = await producer.transaction();
    void tx.send("t", { value: "a" });
    void tx.sendMany("t", [{ value: "b" }]);
    await tx.ready("t");
    expect(tx.enqueue("t", { value: "c" })).toBe(true);
    let stored: string[] = [];
    coordinator.onEnd = () => {
      stored = cluster.log("t").values();
      return "serve";
    };
    await tx.commit();
    expect(stored).toEqual(["a", "b", "c"]);
  });

  test("aborts when its scope is left, and discards its buffered records", async () => {
    producer = client.producer({ transactionalId: "id", lingerMs: 600_000 });
    {
      await using tx = await producer.transaction();
      await tx.ready("t");
      void tx.send("t", { value: "dropped" });
    }
    expect(producer.bufferedBytes).toBe(0);
    const next = await producer.transaction();
    next.enqueue("t", { value: "kept" });
    await next.commit();
    expect(cluster.log("t").values()).toEqual(["kept"]);
    expect(coordinator.requests).toEqual(["init", "abort 7/0", "commit 7/1"]);
  });

  test("sends its last batch at the commit, without waiting for the one in flight", async () => {
    const tx = await transactionWith("a");
    const held = Promise.withResolvers<void>();
    cluster.onProduce = () => held.promise.then(() => "append" as const);
    void tx.send("t", { value: "b" });
    await expect.poll(() => cluster.broker(0).requestCount).toBe(2);
    void tx.send("t", { value: "c" });
    const committed = tx.commit();
    await expect.poll(() => cluster.broker(0).requestCount).toBe(3);
    expect(coordinator.requests).toEqual(["init"]);
    held.resolve();
    await committed;
    expect(cluster.log("t").values()).toEqual(["a", "b", "c"]);
  });

  test("does not carry a record that is in flight into the next transaction", async () => {
    const tx = await transactionWith();
    const seen = Promise.withResolvers<void>();
    const verdict = Promise.withResolvers<void>();
    cluster.onProduce = () => {
      seen.resolve();
      return verdict.promise.then(() => "drop" as const);
    };
    const sent = errorOf(tx.send("t", { value: "lost" }));
    await seen.promise;
    await tx.abort();
    expect(await sent).toBeInstanceOf(TransactionAbortedError);
    cluster.onProduce = () => "append";
    verdict.resolve();
    await commit("a");
    expect(cluster.log("t").values()).toEqual(["a"]);
    expect(stamps()).toEqual(["7/1#0"]);
  });

  test("keeps its epoch and its sequence numbers when a batch is split", async () => {
    cluster.onProduce = ({ batch }) =>
      readBatchHeader(batch, 0).recordCount > 2 ? { error: "MESSAGE_TOO_LARGE" } : "append";
    const tx = await transactionWith("a");
    await tx.sendMany(
      "t",
      ["b", "c", "d", "e"].map((value) => ({ value })),
    );
    await tx.commit();
    expect(stamps()).toEqual(["7/0#0", "7/0#1", "7/0#3"]);
  });

  test.each(["INVALID_RECORD", "OUT_OF_ORDER_SEQUENCE_NUMBER", "INVALID_PRODUCER_EPOCH"] as const)(
    "is aborted by an unawaited send that fails with %s",
    async (code) => {
      const tx = await transactionWith("a");
      cluster.onProduce = () => ({ error: code });
      void tx.send("t", { value: "b" });
      const error = await errorOf(tx.commit());
      expect(error).toBeInstanceOf(TransactionAbortedError);
      expect(error).toMatchObject({ cause: { code }, retriable: code !== "INVALID_RECORD" });
      expect(coordinator.requests).toEqual(["init", "abort 7/0"]);
    },
  );

  test("is aborted by an invalid record, even if the caller catches the error", async () => {
    const tx = await transactionWith("a");
    expect(() => tx.enqueue("t", { value: 7 as never })).toThrow(TransactionAbortedError);
    await expect(tx.send("t", { value: "b" })).rejects.toThrow(TransactionAbortedError);
    await expect(tx.commit()).rejects.toHaveProperty("cause", expect.any(SerializationError));
  });

  test("is aborted when its producer closes", async () => {
    const tx = await transactionWith("a");
    await producer.close();
    await expect(tx.commit()).rejects.toThrow(TransactionAbortedError);
    await expect(producer.transaction()).rejects.toMatchObject({ code: "CLIENT_CLOSED" });
    expect(coordinator.requests).toEqual(["init", "abort 7/0"]);
    await expect.poll(() => coordinator.sessions.size).toBe(0);
  });
});

test("a commit that a denial keeps from being sent is reported as aborted", async () => {
  const code = "TRANSACTIONAL_ID_AUTHORIZATION_FAILED";
  const tx = await transactionWith("a");
  const outcome = Promise.withResolvers<unknown>();
  coordinator.onSession = () => {
    outcome.resolve(errorOf(tx.commit()));
    return code;
  };
  coordinator.endSessions(code);
  expect(await outcome.promise).toMatchObject({ code: "TRANSACTION_ABORTED", cause: { code } });
  expect(coordinator.requests).toEqual(["init"]);
});

describe("a commit without a response (I32, B55)", () => {
  test.each(["loseRequest", "loseResponse"] as const)("is retried after %s", async (verdict) => {
    interfereOnce(verdict);
    await commit("a");
    expect(coordinator.requests).toEqual(["init", "commit 7/0", "commit 7/0"]);
  });

  test("is never followed by an abort, and is settled before the next transaction", async () => {
    await using impatient = new Client({ bootstrap: cluster.bootstrap, requestTimeoutMs: 1_000 });
    producer = impatient.producer({ transactionalId: "id" });
    const tx = await transactionWith("a");
    coordinator.onEnd = () => "loseRequest";
    const error = await errorOf(tx.commit());
    expect(error).toBeInstanceOf(TransactionOutcomeUnknownError);
    expect(error).toMatchObject({ retriable: true, cause: expect.any(TimeoutError) });
    await tx[Symbol.asyncDispose]();
    await expect(tx.abort()).rejects.toMatchObject({ code: "INVALID_TXN_STATE" });
    coordinator.onEnd = () => "serve";
    await commit("b");
    await tx.commit();
    expect([...new Set(coordinator.requests)]).toEqual(["init", "commit 7/0", "commit 7/1"]);
  });

  test("stays unknown if the retry is refused, because it may have succeeded", async () => {
    interfereOnce("loseResponse", () => coordinator.fence());
    const error = await errorOf(commit("a"));
    expect(error).toBeInstanceOf(TransactionOutcomeUnknownError);
    expect(error).toMatchObject({ retriable: false, cause: expect.any(ProducerFencedError) });
  });

  test("is reported as aborted if the coordinator's state proves it", async () => {
    interfereOnce("loseRequest", () => coordinator.timeOut());
    await expect(commit("a")).rejects.toThrow(TransactionAbortedError);
    await commit("b");
  });
});

describe("a producer", () => {
  test("goes on after the coordinator has aborted its transaction", async () => {
    const tx = await transactionWith("a");
    coordinator.timeOut();
    await expect(tx.commit()).rejects.toMatchObject({
      name: "TransactionAbortedError",
      retriable: true,
    });
    await commit("b");
    expect(coordinator.requests).toEqual(["init", "commit 7/0", "init 7/0", "commit 7/1"]);
  });

  test("stops for good when a successor has fenced it (I35)", async () => {
    const tx = await transactionWith("a");
    coordinator.fence();
    await expect(tx.commit()).rejects.toMatchObject({
      name: "TransactionAbortedError",
      retriable: false,
      cause: expect.any(ProducerFencedError),
    });
    await expect(producer.transaction()).rejects.toThrow(ProducerFencedError);
    expect(coordinator.requests.filter((request) => request === "init")).toHaveLength(1);
  });

  test("reopens its session while a transaction is open, without losing that", async () => {
    const tx = await transactionWith("a");
    coordinator.endSessions("NOT_COORDINATOR");
    await expect.poll(() => coordinator.sessions.size).toBe(1);
    await tx.commit();
    expect(coordinator.requests).toEqual(["init", "commit 7/0"]);
  });
});

describe("version 1", () => {
  beforeEach(() => {
    cluster.broker(0).listener.isSordini = false;
  });

  test("continues its sequence after a commit, and gets a new epoch after an abort", async () => {
    await commit("a", "b");
    await (await transactionWith("c")).abort();
    await commit("d");
    expect(stamps()).toEqual(["7/0#0", "7/0#1", "7/0#2", "7/1#0"]);
    expect(coordinator.requests.join()).toBe(
      "init,add,commit 7/0,add,abort 7/0,init 7/0,add,commit 7/1",
    );
  });

  test("gets a new epoch if a late commit could end the next transaction", async () => {
    interfereOnce("loseRequest");
    await commit("a");
    await commit("b");
    expect(stamps()).toEqual(["7/0#0", "7/1#0"]);
  });

  test("does not mistake a successor's abort for the outcome of its commit", async () => {
    interfereOnce("loseResponse", () => coordinator.fence("CompleteAbort"));
    await expect(commit("a")).rejects.toThrow(TransactionOutcomeUnknownError);
    await expect(producer.transaction()).rejects.toThrow(ProducerFencedError);
  });

  test("continues after a timeout without a request that could fence a successor", async () => {
    producer = client.producer({ transactionalId: "id", transactionTimeoutMs: 1 });
    const tx = await transactionWith("a");
    const sentMs = performance.now();
    await expect.poll(() => performance.now() - sentMs).toBeGreaterThan(2);
    coordinator.timeOut();
    await expect(tx.commit()).rejects.toMatchObject({ retriable: true });
    await commit("b");
    expect(coordinator.requests.join()).toBe("init,add,commit 7/0,add,commit 7/1");
    expect(stamps()).toEqual(["7/0#0", "7/1#0"]);
  });

  test("continues after a timeout of a transaction that only a lost request opened", async () => {
    producer = client.producer({ transactionalId: "id", transactionTimeoutMs: 1 });
    coordinator.onAdd = () => {
      coordinator.timeOut();
      coordinator.onAdd = () => {
        coordinator.onAdd = () => "NONE";
        return "PRODUCER_FENCED";
      };
      return "COORDINATOR_NOT_AVAILABLE";
    };
    const tx = await producer.transaction();
    await expect(tx.send("t", { value: "a" })).rejects.toThrow(SordiniError);
    await tx.abort();
    await commit("b");
    expect(stamps()).toEqual(["7/1#0"]);
  });

  const states = ["Empty", "Ongoing", "PrepareAbort", "CompleteAbort", "CompleteCommit"];
  test.each(states)("requests no epoch once it is fenced (%s)", async (state) => {
    const tx = await transactionWith("a");
    coordinator.fence(state);
    await expect(tx.commit()).rejects.toHaveProperty("cause", expect.any(ProducerFencedError));
    expect(coordinator.requests).toEqual(["init", "add", "commit 7/0"]);
  });
});

describe("bad input changes nothing", () => {
  const invalidState = { code: "INVALID_TXN_STATE" };

  test("a send outside a transaction", async () => {
    const untyped = producer as unknown as Producer;
    await expect(untyped.send("t", { value: "a" })).rejects.toThrow("only inside a transaction");
    expect(() => untyped.enqueue("t", { value: "a" }, () => {})).toThrow("producer.transaction()");
    const tx = await transactionWith("a");
    const committed = tx.commit();
    await expect(tx.send("t", { value: "late" })).rejects.toMatchObject(invalidState);
    await committed;
    expect(cluster.log("t").values()).toEqual(["a"]);
  });

  test("a second open transaction", async () => {
    const first = producer.transaction();
    await expect(producer.transaction()).rejects.toMatchObject(invalidState);
    const tx = await first;
    await expect(producer.transaction()).rejects.toThrow("already has an open transaction");
    await tx.commit();
  });

  test("a transaction on a producer without a transactional id", async () => {
    const plain = client.producer() as unknown as typeof producer;
    await expect(plain.transaction()).rejects.toThrow("client.producer({ transactionalId:");
  });

  test("a transactional id in the options of a consumer", () => {
    const options = { group: "g", transactionalId: "id" };
    expect(() => client.consumer(options)).toThrow("consumer.run(topics, handler, options)");
  });

  test("the argument of kafkajs's sendOffsets", async () => {
    await using tx = await producer.transaction();
    const sent = tx.sendOffsets({ consumerGroupId: "g" } as never, undefined as never);
    await expect(sent).rejects.toThrow("Example: tx.sendOffsets(consumer, [");
  });

  test("a timeout above the maximum", async () => {
    const slow = client.producer({ transactionalId: "id", transactionTimeoutMs: 900_001 });
    await expect(slow.transaction()).rejects.toMatchObject({ code: "INVALID_TRANSACTION_TIMEOUT" });
  });

  test.each([
    [{ transactionalId: "" }, "transactionalId must have 1 to 1000 characters"],
    [{ transactionalId: "x".repeat(1001) }, "characters, got 1001"],
    [{ transactionalId: 7 }, "transactionalId must be a string"],
    [{ transactionalId: "id", transactionTimeoutMs: 0 }, "must be an integer of at least 1"],
    [{ transactionalId: "id", acks: 1 }, /^Transactions require acks: "all".*, got acks: 1$/],
    [{ transactionalId: "id", idempotent: false }, /, got idempotent: false$/],
    [{ transactionalId: "id", maxInFlightRequests: 1 }, "for a producer: remove it"],
    [{ transactionTimeoutMs: 1 }, "transactionTimeoutMs requires a transactionalId"],
    [{ "transactional.id": "id" }, "did you mean transactionalId?"],
  ])("the producer options %j", (options, message) => {
    expect(() => client.producer(options as object)).toThrow(message);
  });

  test.each<[object, object, string]>([
    [{}, { transactionalId: "id", autoCommit: false }, "transactionalId needs neither"],
    [{}, { commitIntervalMs: 5 }, "commitIntervalMs requires a transactionalId"],
    [{}, { transactionalId: "id", commitIntervalMs: 60_000 }, "less than transactionTimeoutMs"],
    [{}, { transactionalId: "id", producer: { linger: 1 } }, "Unknown option linger"],
    [{ isolation: "read_uncommitted" }, { transactionalId: "id" }, "requires isolation"],
  ])("the consumer options %j with the run options %j", async (ofConsumer, ofRun, message) => {
    const consumer = client.consumer({ group: "g", ...ofConsumer });
    await expect(consumer.run("t", () => {}, ofRun)).rejects.toThrow(message);
    expect(coordinator.requests).toEqual([]);
  });
});
