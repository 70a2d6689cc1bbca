import { ConnectError } from "@sordini/security";
import type { Api } from "@sordini/wire";
import { TimeoutError } from "../errors.ts";
import { pooledConnectionsMax } from "../limits.ts";
import type { Runtime } from "../runtime/runtime.ts";
import type { BrokerConnection } from "./broker-connection.ts";
import type { Request, Response } from "./request.ts";

export interface ConnectionPoolOptions {
  readonly runtime: Pick<Runtime, "clock" | "timers">;
  /** The broker's address, for messages. */
  readonly target: string;
  readonly open: () => BrokerConnection;
}

/**
 * Lends the connections to one broker to one request at a time, so that a slow request neither
 * delays nor fails another. At `pooledConnectionsMax`, requests wait in order.
 */
export class ConnectionPool {
  readonly #options: ConnectionPoolOptions;
  /** The most recently used connection is last. */
  #idle: BrokerConnection[] = [];
  #lentCount = 0;
  readonly #waiting = new Set<() => void>();

  constructor(options: ConnectionPoolOptions) {
    this.#options = options;
  }

  /** Rejects like `BrokerConnection.request`. */
  async request<A extends Api>(request: Request<A>): Promise<Response<A>> {
    let { timeoutMs } = request;
    if (this.#lentCount < pooledConnectionsMax) this.#lentCount += 1;
    else timeoutMs -= await this.#awaitConnection(timeoutMs);
    let connection: BrokerConnection | undefined;
    try {
      this.#idle = this.#idle.filter(({ isClosed }) => !isClosed);
      connection = this.#idle.pop() ?? this.#options.open();
      return await connection.request({ ...request, timeoutMs: Math.max(1, timeoutMs) });
    } finally {
      // Whatever has broken this connection may have broken the idle ones silently.
      if (connection?.isClosed) this.closeIdle();
      else if (connection !== undefined) this.#idle.push(connection);
      const [next] = this.#waiting;
      if (next === undefined) this.#lentCount -= 1;
      else next();
    }
  }

  closeIdle(): void {
    for (const connection of this.#idle.splice(0)) connection.close();
  }

  /** Waits until another request has ended, and returns how many milliseconds that took. */
  #awaitConnection(timeoutMs: number): Promise<number> {
    const { runtime, target } = this.#options;
    const startMs = runtime.clock.monotonicMs();
    return new Promise((resolve, reject) => {
      const timer = runtime.timers.after(timeoutMs, () => {
        this.#waiting.delete(onFree);
        const cause = new ConnectError(null, "every connection is waiting for a response");
        reject(new TimeoutError(`${target} did not respond in time`, { cause }));
      });
      const onFree = (): void => {
        timer.cancel();
        this.#waiting.delete(onFree);
        resolve(runtime.clock.monotonicMs() - startMs);
      };
      this.#waiting.add(onFree);
    });
  }
}
