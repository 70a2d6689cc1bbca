import { ByteLedger, InboundTurns, type Source } from "@sordini/broker";
import * as limits from "../limits.ts";
import { Turns } from "./turns.ts";

/** What all connections of a process share, whichever listener they came through. */
export interface Budgets {
  /** Bytes of messages that are not whole yet, or have not begun. */
  readonly received: ByteLedger;
  /** Bytes of answers that have not left yet. */
  readonly unread: ByteLedger;
  /** When unary calls are answered; by connection. */
  readonly turns: Turns<object>;
  /** When clients' bytes are taken in; by connection. */
  readonly inbound: InboundTurns<Source>;
  readonly now: () => number;
}

export function createBudgets(): Budgets {
  const now = (): number => performance.now();
  const received = new ByteLedger(
    {
      connectionBytesMax: limits.receivedPerConnectionBytesMax,
      bytesMax: limits.receivedBytesMax,
      // What arrives is not asked for, so that nobody waits for room.
      connectionRoomBytes: limits.receivedPerConnectionBytesMax,
      roomBytes: limits.receivedBytesMax,
      shareBytes: 0,
      stallMsMax: limits.messageMsMax,
      what: "messages wait, whole or in part",
    },
    now,
  );
  const unread = new ByteLedger(
    {
      connectionBytesMax: limits.unreadPerConnectionBytesMax,
      bytesMax: limits.unreadBytesMax,
      connectionRoomBytes: limits.unreadPerConnectionPauseBytes,
      roomBytes: limits.unreadBytesMax / 2,
      shareBytes: limits.unreadShareBytes,
      stallMsMax: limits.unreadMsMax,
      what: "answers are not read",
    },
    now,
  );
  const sweep = setInterval(() => {
    received.sweep();
    unread.sweep();
  }, limits.sweepMs);
  sweep.unref();
  const soon = (callback: () => void): void => void setImmediate(callback);
  // Behind what promises and ticks have still to do, which is where grpc-js reads messages.
  const settled = (callback: () => void): void => queueMicrotask(() => process.nextTick(callback));
  const inbound = new InboundTurns<Source>({
    bytesPerTurn: limits.inboundBytesPerTurnMax,
    msPerTurn: limits.inboundTurnMsMax,
    ...{ soon, settled, now },
  });
  return { received, unread, turns: new Turns({ soon, now }), inbound, now };
}
