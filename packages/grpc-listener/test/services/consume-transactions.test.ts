import { setImmediate as nextTick } from "node:timers/promises";
import type { CursorResult, FetchedPartition, FetchPartition, FetchRound } from "@sordini/broker";
import type { ConsumedPartitionMessage, ConsumeResponseMessage } from "@sordini/rpc";
import { plaintextIdentity } from "@sordini/security";
import { expect, test } from "vitest";
import { type ConsumeOptions, ConsumeSession } from "../../src/services/consume.ts";
import { contextsOn } from "../../src/services/request-context.ts";

/** Consumes one partition from a broker whose fetches the test completes. */
function consume(readCommitted: boolean) {
  const rounds: FetchRound[] = [];
  const received: ConsumedPartitionMessage[] = [];
  let send: (message: unknown) => void;
  let requested: FetchPartition;
  let complete: (results: CursorResult<FetchPartition>[]) => void;
  const stream = {
    on: (event: string, listener: never) => {
      if (event === "data") send = listener;
    },
    write: ({ partitions }: ConsumeResponseMessage) => received.push(...partitions) > 0,
    getPeer: () => "consumer:1",
    metadata: { get: () => [] },
    identity: plaintextIdentity,
    principal: "User:ANONYMOUS",
    end: () => undefined,
    emit: () => true,
  };
  const assign = (partition: FetchPartition) => (requested = partition);
  const broker = {
    openCursor: () => ({ size: 1, hasCapacity: true, assign }),
    fetch: ({ round }: { round: FetchRound }) => {
      rounds.push(round);
      return new Promise((resolve) => (complete = resolve));
    },
  } as unknown as ConsumeOptions["broker"];
  const failed = () => ({ errorCode: 1, errorMessage: "failed", currentLeader: null });
  void new ConsumeSession({ broker, failed }, stream, contextsOn("CLIENTS")(stream));
  const partition = { topicId: "t", partition: 0, leaderEpoch: -1, assignmentId: 1, offset: 0 };
  send!({ readCommitted, creditBytes: 1000, assign: [], unassign: [] });
  send!({ readCommitted: false, creditBytes: 0, assign: [partition], unassign: [] });

  const respond = async (fields: Partial<FetchedPartition>): Promise<void> => {
    const offsets = { highWatermark: 0, lastStable: 0, logStart: 0, nextOffset: 0 };
    complete([{ requested, result: { ...offsets, recordSets: [], sizeBytes: 0, ...fields } }]);
    await nextTick();
  };
  return { rounds, received, respond };
}

test.each([
  [true, "readCommitted"],
  [false, "readUncommitted"],
])("the first request sets the isolation level: %s", async (readCommitted, isolation) => {
  const { rounds, respond } = consume(readCommitted);
  await respond({});
  expect(rounds).toMatchObject([{ isolation }, { isolation }]);
});

test("a stream learns of each move of the last stable offset, even without batches", async () => {
  const { received, respond } = consume(true);
  await respond({ highWatermark: 3, lastStable: 3 });
  expect(received).toEqual([]);
  await respond({ highWatermark: 5, lastStable: 3 });
  await respond({ highWatermark: 6, lastStable: 3 });
  await respond({ highWatermark: 7, lastStable: 4 });
  await respond({ highWatermark: 8, lastStable: 8 });
  await respond({ highWatermark: 8, lastStable: 8 });
  expect(received.map(({ lastStableOffset }) => lastStableOffset)).toEqual([3, 4, 8]);
});

test("batches are sent together with their aborted transactions", async () => {
  const { received, respond } = consume(true);
  const aborted = [{ producerId: 7, firstOffset: 0, markerOffset: 1 }];
  await respond({ highWatermark: 2, lastStable: 2, sizeBytes: 100, aborted });
  expect(received).toMatchObject([{ aborted: [{ producerId: 7, firstOffset: 0 }] }]);
});
