import { Budget, type Timers } from "@sordini/base";
import { expect, test } from "vitest";
import { PendingFollower } from "../src/push/pending-follower.ts";
import type { ReplicationHello, SenderStream } from "../src/ports/replication-stream.ts";

test("an admitted follower's buffered messages arrive in order, one per event-loop tick", () => {
  const nothing = (): void => undefined;
  const ticks: (() => void)[] = [];
  const timers: Timers = {
    after: () => ({ cancel: nothing }),
    soon: (callback) => void ticks.push(callback),
  };
  const options = { timers, positions: new Budget({ total: 100 }), onEnd: nothing };
  const hello = { followerId: 2 } as ReplicationHello;
  const pending = new PendingFollower(hello, {} as SenderStream, options);
  const send = (creditBytes: number) =>
    pending.onUpdate({ positions: [], detach: [], creditBytes });
  const received: number[] = [];
  for (const credit of [1, 2, 3]) send(credit);

  pending.admit({
    onUpdate: ({ creditBytes }) => void received.push(creditBytes),
    onDrain: nothing,
    onClosed: nothing,
  });
  expect(received).toEqual([1]);
  send(4);
  expect(received).toEqual([1, 2]);
  ticks.shift()?.();
  expect(received).toEqual([1, 2, 3]);
  ticks.shift()?.();
  expect([received, ticks]).toEqual([[1, 2, 3, 4], []]);
});
