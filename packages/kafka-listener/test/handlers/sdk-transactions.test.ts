import { errorCode, type Failure, failure } from "@sordini/base";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { txnOffsetCommit } from "../../src/handlers/28-txn-offset-commit.ts";
import { producerSessionHandler } from "../../src/handlers/private/producer-session.ts";
import { producerPollMs } from "../../src/limits.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function connect({ isClosed = false } = {}) {
  const session = { close: vi.fn(), onEnded: vi.fn<(reason: Failure) => void>() };
  const openProducerSession = async ({ events }: { events: object }) =>
    Object.assign(session, events);
  const after = (ms: number, callback: () => void) => {
    const timer = setTimeout(callback, ms);
    return { cancel: () => clearTimeout(timer) };
  };
  const context = {
    broker: { openProducerSession },
    login: {},
    timers: { after },
    isClosed: () => isClosed,
  };
  return { session, send: () => producerSessionHandler.handle({}, context as never) };
}

test("a session outlasts silence, which is left to the transaction timeout", async () => {
  const { session, send } = connect();
  for (let count = 0; count < 10; count++) {
    const response = send();
    await vi.advanceTimersByTimeAsync(producerPollMs);
    expect(await response).toEqual({ errorCode: 0 });
  }
  await vi.advanceTimersByTimeAsync(60_000);
  expect(session.close).not.toHaveBeenCalled();
});

test("fencing between two requests is reported to the second", async () => {
  const { session, send } = connect();
  await send();
  session.onEnded(failure("PRODUCER_FENCED", "fenced"));
  expect(await send()).toMatchObject({ errorCode: errorCode("PRODUCER_FENCED") });
});

test("a session is closed if its connection has closed while it was opening", async () => {
  const { session, send } = connect({ isClosed: true });
  await send();
  expect(session.close).toHaveBeenCalledOnce();
});

test("a coordinator that was catching up does not report a topic as deleted", async () => {
  let name: string | undefined;
  const commitOffsets = async () => {
    name = "t";
    return { offsets: [{ failure: failure("UNKNOWN_TOPIC_ID", "unknown") }] };
  };
  const context = { version: 6, broker: { commitOffsets, metadata: { topicName: () => name } } };
  const request = { topics: [{ name: "", topicId: "id", partitions: [{ partitionIndex: 0 }] }] };
  expect(await txnOffsetCommit.handle(request, context as never)).toMatchObject({
    topics: [{ partitions: [{ errorCode: errorCode("COORDINATOR_LOAD_IN_PROGRESS") }] }],
  });
});
