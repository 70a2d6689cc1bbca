import { type ChildProcess, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import type { GeneratedRecord, Generator, GeneratorOptions, OnDelivery } from "./generator.ts";

const inFlightMax = 50_000;

/** A line of the child's output: either `ready`, or the delivery result of one record. */
type Line =
  | { readonly ready: string }
  | { readonly id: number; readonly partition: number; readonly offset: number }
  | { readonly id: number; readonly error: string };

/**
 * Runs a client library of another language in a child process. The child reads one record per line
 * and prints one result per line. The bootstrap servers, the client id and the topic are appended
 * to `command` as arguments.
 */
export function openPiped(command: readonly string[], options: GeneratorOptions): Generator {
  return new PipedGenerator(command, options);
}

class PipedGenerator implements Generator {
  readonly #process: ChildProcess;
  readonly #inFlight = new Map<number, OnDelivery>();
  readonly #started = Promise.withResolvers<void>();
  readonly #ended = Promise.withResolvers<void>();
  /** Each waiter is resolved once at most `countMax` records are in flight. */
  readonly #waiters = new Set<{ readonly countMax: number; readonly resolve: () => void }>();
  #next = 0;
  #stderr = "";

  constructor(command: readonly string[], { bootstrap, clientId, topic }: GeneratorOptions) {
    const [program = "", ...args] = command;
    this.#process = spawn(program, [...args, bootstrap, clientId, topic]);
    this.#started.promise.catch(() => undefined); // `ready` rethrows the error.
    this.#process.on("error", (error) => this.#end(`${program}: ${error.message}`));
    this.#process.on("close", () => this.#end(`${command.join(" ")} exited: ${this.#stderr}`));
    this.#process.stdin?.on("error", () => undefined); // The "close" handler reports the exit.
    this.#process.stderr?.on("data", (data) => {
      this.#stderr = `${this.#stderr}${data}`.slice(-2000);
    });
    const lines = createInterface({ input: this.#process.stdout as NodeJS.ReadableStream });
    lines.on("line", (line) => this.#onLine(JSON.parse(line) as Line));
  }

  async ready(): Promise<void> {
    await this.#started.promise;
    await this.#until(inFlightMax - 1);
  }

  enqueue({ key, value, headers, partition }: GeneratedRecord, onDelivery: OnDelivery): boolean {
    if (this.#inFlight.size >= inFlightMax) return false;
    const id = this.#next++;
    this.#inFlight.set(id, onDelivery);
    this.#process.stdin?.write(`${JSON.stringify({ id, key, value, headers, partition })}\n`);
    return true;
  }

  flush(): Promise<void> {
    return this.#until(0);
  }

  async close(): Promise<void> {
    this.#process.kill();
    await this.#ended.promise;
  }

  #onLine(line: Line): void {
    if ("ready" in line) return this.#started.resolve();
    const onDelivery = this.#inFlight.get(line.id);
    this.#inFlight.delete(line.id);
    if ("error" in line) onDelivery?.(new Error(line.error), { partition: -1, offset: -1 });
    else onDelivery?.(null, line);
    this.#serveWaiters();
  }

  #end(reason: string): void {
    this.#started.reject(new Error(reason));
    for (const onDelivery of this.#inFlight.values()) {
      onDelivery(new Error(reason), { partition: -1, offset: -1 });
    }
    this.#inFlight.clear();
    this.#serveWaiters();
    this.#ended.resolve();
  }

  #until(countMax: number): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#waiters.add({ countMax, resolve });
    this.#serveWaiters();
    return promise;
  }

  #serveWaiters(): void {
    for (const waiter of this.#waiters) {
      if (this.#inFlight.size > waiter.countMax) continue;
      this.#waiters.delete(waiter);
      waiter.resolve();
    }
  }
}
