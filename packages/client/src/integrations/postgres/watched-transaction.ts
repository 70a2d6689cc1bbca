// By default, `pg` waits for ever on a connection whose server or route has vanished. A time limit
// would also end slow queries, so the sink asks the server about them on another connection
// (docs/design/sdk.md#silent-connections).

import { NonRetriableError } from "../../errors.ts";
import { asTransient, isRefusal } from "./failures.ts";
import { type Connector, runTransaction, withQuery } from "./transaction.ts";
import type { PostgresConnection, PostgresPool } from "./types.ts";

export interface WatchOptions<Db extends PostgresConnection> {
  readonly pool: PostgresPool<Db>;
  readonly maxProcessingMs: number;
}

const idleTimeout = "idle_in_transaction_session_timeout";

/** Ends an idle session, which would keep its row locked. One that uses its socket is in doubt. */
const inspect = `SELECT CASE
    WHEN state LIKE 'idle%' AND state_change < now() - $2 * interval '1 ms'
      THEN (SELECT 'lost' FROM pg_terminate_backend(pid))
    WHEN state = 'active' AND wait_event_type IS DISTINCT FROM 'Client' THEN 'busy'
    ELSE 'unknown' END AS verdict
  FROM pg_stat_activity WHERE backend_xid::text = ($1::bigint % 4294967296)::text`;

/** Like `transaction`, but rejects with a transient error if the connection goes silent. */
export async function watchedTransaction<Db extends PostgresConnection, T>(
  options: WatchOptions<Db>,
  work: (db: Db, txid: string) => Promise<T>,
): Promise<T> {
  // A frozen process keeps its locks for this long, unless the connection has its own limit.
  const idleMs = Math.min(Math.ceil(options.maxProcessingMs), 2 ** 31 - 1);
  const prepare = `SELECT txid_current()::text AS txid, CASE current_setting('${idleTimeout}')
    WHEN '0' THEN set_config('${idleTimeout}', '${idleMs}', true) END`;
  using watch = new Watch(options);
  return await runTransaction(watch, async (db) => {
    const [{ txid }] = (await db.query(prepare)).rows as [{ txid: string }];
    watch.txid = txid;
    return work(db, txid);
  });
}

/** Like `watchedTransaction`, for quick reads. It takes no transaction id, as on a standby. */
export async function watchedRead<Db extends PostgresConnection, T>(
  options: WatchOptions<Db>,
  work: (db: Db) => Promise<T>,
): Promise<T> {
  using watch = new Watch(options);
  return await runTransaction(watch, work);
}

/** Watches the requests of one transaction, which starts with getting a connection. */
class Watch<Db extends PostgresConnection> implements Connector<Db>, Disposable {
  /** Until this is set, no request has a reason to take long. */
  txid: string | null = null;
  readonly #options: WatchOptions<Db>;
  readonly #intervalMs: number;
  readonly #startedAtMs = performance.now();
  readonly #timer: NodeJS.Timeout;
  /** The function that rejects each unfinished request. */
  readonly #pending = new Set<(error: Error) => void>();
  /** It changes with each response, and when a wait begins. */
  #progress = 0;
  #checkedProgress = 0;
  #isInspecting = false;
  #silence: Error | null = null;

  constructor(options: WatchOptions<Db>) {
    this.#options = options;
    this.#intervalMs = Math.min(Math.max(options.maxProcessingMs / 20, 500), 5_000);
    this.#timer = setInterval(() => void this.#check(), this.#intervalMs).unref();
  }

  get pool(): PostgresPool<Db> {
    return this.#options.pool;
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  connect(): Promise<Db> {
    const connecting = this.pool.connect();
    return this.#watch(connecting).catch((cause: unknown) => {
      // The pool cannot cancel a request, so a late connection must go back.
      void Promise.allSettled([connecting.then((late) => late.release())]);
      if (!isRefusal(cause)) throw cause;
      throw new NonRetriableError(`Cannot log in to PostgreSQL: ${cause.message}`, { cause });
    });
  }

  wrap(db: Db): Db {
    return withQuery(db, (...args) => {
      if (this.#silence !== null) return Promise.reject(this.#silence);
      const result = db.query(...args);
      // A cursor or a stream is returned as it is.
      return result instanceof Promise ? this.#watch(result) : result;
    });
  }

  #watch<T>(request: Promise<T>): Promise<T> {
    const { promise, resolve, reject } = Promise.withResolvers<T>();
    if (this.#pending.size === 0) this.#progress++;
    this.#pending.add(reject);
    const settle = <Outcome>(finish: (outcome: Outcome) => void, outcome: Outcome): void => {
      this.#pending.delete(reject);
      this.#progress++;
      finish(outcome);
    };
    request.then(
      (result) => settle(resolve, result),
      (error: unknown) => settle(reject, error),
    );
    return promise;
  }

  async #check(): Promise<void> {
    const progress = this.#progress;
    const isWaiting = this.#pending.size > 0 && progress === this.#checkedProgress;
    this.#checkedProgress = progress;
    if (!isWaiting || this.#isInspecting) return;
    this.#isInspecting = true;
    const verdict = this.txid === null ? "lost" : await this.#inspect();
    this.#isInspecting = false;
    if (verdict === "busy" || progress !== this.#progress) return;
    // In doubt, it waits for as long as it can without exceeding maxProcessingMs.
    const leftMs = this.#startedAtMs + this.#options.maxProcessingMs - performance.now();
    if (verdict === "unknown" && leftMs > 5 * this.#intervalMs) return;
    const message =
      this.txid === null
        ? "PostgreSQL does not respond, or the pool has no free connection"
        : "The connection to PostgreSQL has gone silent";
    this.#silence = asTransient(new Error(message));
    for (const reject of this.#pending) reject(this.#silence);
  }

  async #inspect(): Promise<"busy" | "lost" | "unknown"> {
    using watch = new Watch(this.#options);
    try {
      const values = [this.txid, this.#intervalMs / 2];
      const { rows } = await runTransaction(watch, (db) => db.query(inspect, values));
      return (rows as { verdict: "busy" | "lost" | "unknown" }[])[0]?.verdict ?? "lost";
    } catch {
      // The pool may be full. If the server is down, the next attempt reports that.
      return "unknown";
    }
  }
}
