import type { Millis, NodeId } from "@sordini/base";
import type { SimProcess } from "../world/sim-process.ts";
import type { Connection } from "./connection.ts";
import type { ListenerRole } from "./listeners.ts";
import type { Network } from "./network.ts";

/**
 * The outcome of a request. With `notSent`, the server definitely did not receive it. With
 * `timedOut` and `unknown`, the server may have executed it or may still do so.
 */
export type CallResult<T> =
  | { readonly outcome: "responded"; readonly reply: T }
  | { readonly outcome: "notSent"; readonly reason: string }
  | { readonly outcome: "timedOut" }
  | { readonly outcome: "unknown"; readonly reason: string };

export interface Call<S, T> {
  readonly network: Network;
  readonly from: SimProcess;
  readonly to: NodeId;
  readonly host?: string;
  readonly listenerRole: ListenerRole;
  /** A short description for the timeline. */
  readonly what: string;
  readonly timeoutMs: Millis;
  /** Looks up the server at the moment when the request arrives. */
  readonly server: () => S | undefined;
  readonly handle: (server: S) => Promise<T>;
}

/** Sends one request over a new connection and resolves to its outcome. Never rejects. */
export function call<S, T>(options: Call<S, T>): Promise<CallResult<T>> {
  const { network, from, to, host, listenerRole, what, timeoutMs, server, handle } = options;
  return new Promise((resolve) => {
    const connection: Connection = network.connect({
      from,
      to,
      host,
      listenerRole,
      what,
      onBroken: (side, reason, wasOpen) => {
        if (side === "server") return;
        timer.cancel();
        resolve({ outcome: wasOpen ? "unknown" : "notSent", reason });
      },
    });
    const timer = from.after(timeoutMs, () => {
      resolve({ outcome: "timedOut" });
      connection.close("client");
    });
    const respond = (reply: T): void => {
      connection.deliver("client", () => {
        timer.cancel();
        resolve({ outcome: "responded", reply });
        connection.done();
      });
    };
    connection.deliver("server", () => {
      const target = server();
      if (target === undefined) connection.break("no server is listening");
      else void handle(target).then(respond);
    });
  });
}
