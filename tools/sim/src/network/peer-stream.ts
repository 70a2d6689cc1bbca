import { isFailure, type NodeId } from "@sordini/base";
import type { CalleeEvents, CallerEvents, CallerStream, PeerHello } from "@sordini/broker";
import type { SimProcess } from "../world/sim-process.ts";
import type { Connection } from "./connection.ts";
import type { Listeners } from "./listeners.ts";
import type { Network } from "./network.ts";

export interface PeerStreamOptions {
  readonly process: SimProcess;
  readonly network: Network;
  readonly listeners: Listeners;
  readonly target: NodeId;
  /** The fraction of messages that the network holds back. */
  readonly delayedCallFraction: number;
  readonly onDelayed?: () => void;
}

const delaysMsMax = [20, 200, 1_000];

/**
 * Opens the stream that carries verifications and markers to another broker. The network sometimes
 * holds back a message while the caller sees the stream break (F8). The calls in it then arrive
 * after their retries, when the producer may be in its next transaction. Results are delayed too,
 * so that a marker can overtake a verification.
 */
export function openPeerStream(
  options: PeerStreamOptions,
  hello: PeerHello,
  events: CallerEvents,
): CallerStream {
  const { process, network, listeners, target, delayedCallFraction } = options;
  const chance = network.chance(process.nodeId, target);
  const later = (deliver: () => void) =>
    network.world.after(chance.within(0, chance.pick(delaysMsMax)), "held calls go on", deliver);
  let callee: CalleeEvents | undefined;
  let caller: CallerEvents | undefined = events;
  let isHeld = false;
  const connection: Connection = network.connect({
    from: process,
    to: target,
    listenerRole: "broker",
    what: "transactions",
    onBroken: (side, reason) => {
      if (side === "client") caller?.onClosed(reason);
      else callee?.onClosed();
    },
  });
  connection.deliver("server", () => {
    const accepted = listeners.brokerAt(target)?.acceptPeerStream(hello, {
      send: (results) => {
        const deliver = () => connection.deliver("client", () => caller?.onResults(results));
        if (chance.isHit(delayedCallFraction)) later(deliver);
        else deliver();
      },
      close: (reason) => connection.break(reason.message),
    });
    if (accepted === undefined) connection.break("no server is listening");
    else if (isFailure<CalleeEvents>(accepted)) connection.break(accepted.message);
    else callee = accepted;
  });
  return {
    send: (calls) => {
      const deliver = () => connection.deliver("server", () => callee?.onCalls(calls));
      if (isHeld) return;
      for (const { request } of calls) {
        const name = request.kind === "call" ? request.method : request.kind;
        connection.delayNext("server", network.onPeerCall(name, target));
      }
      isHeld = chance.isHit(delayedCallFraction);
      if (!isHeld) return deliver();
      process.soon(() => caller?.onClosed("timed out"));
      later(() => {
        options.onDelayed?.();
        deliver();
        connection.close("client");
      });
    },
    close: () => {
      caller = undefined;
      if (!isHeld) connection.close("client");
    },
  };
}
