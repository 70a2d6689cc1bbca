import type { UnderlyingSource } from "node:stream/web";
import { setImmediate } from "node:timers/promises";
import { type ApiFailure, keepAliveMs, type StreamLine } from "../protocol.ts";
import type { Call } from "./calls.ts";
import type { HttpUser } from "./endpoint.ts";
import { EndpointError } from "./failures.ts";

export interface StreamOptions {
  readonly call: Call;
  readonly user: HttpUser;
  readonly open: () => AsyncIterable<unknown>;
  readonly describe: (error: unknown) => ApiFailure;
}

const loginCheckMs = 1000;

/** A browser that reads nothing for this long loses its stream. */
export const stallMs = 60_000;

/**
 * Runs a stream's handler and returns the response body. The handler continues only when the reader
 * asks for more, so unread items wait in the connection, where the server counts and limits them.
 */
export function streamBody(options: StreamOptions): ReadableStream<Uint8Array> {
  const { call, user, describe } = options;
  const { signal } = call.context;
  const lines = new LineWriter(() => call.abort(new EndpointError("The browser stopped reading.")));
  const timers = [
    setInterval(() => checkLogin(call, user), loginCheckMs),
    setInterval(() => lines.keepAlive(), keepAliveMs),
  ];
  const onAbort = () => {
    for (const timer of timers) clearInterval(timer);
    lines.end({ kind: "failure", failure: describe(signal.reason) });
  };
  if (signal.aborted) onAbort();
  else signal.addEventListener("abort", onAbort);

  void copyItems(options, lines)
    .then(
      () => lines.end({ kind: "end" }),
      (error) => {
        // After an abort, the handler's error only repeats that it was aborted.
        if (!signal.aborted) lines.end({ kind: "failure", failure: describe(error) });
      },
    )
    .finally(call.finish);
  return lines.body;
}

async function copyItems({ call, user, open }: StreamOptions, lines: LineWriter): Promise<void> {
  const { signal } = call.context;
  signal.throwIfAborted();
  for await (const item of open()) {
    checkLogin(call, user);
    await lines.write({ kind: "item", item });
    // A handler that never waits must not keep the broker from its other work.
    await setImmediate();
    if (signal.aborted) return;
  }
}

function checkLogin(call: Call, user: HttpUser): void {
  if (user.isStillValid()) return;
  const details = { status: 401, code: "SASL_AUTHENTICATION_FAILED" };
  call.abort(new EndpointError("Your login has ended.", details));
}

/** Writes lines to a response body, and makes the writer wait until they have been read. */
class LineWriter {
  readonly body: ReadableStream<Uint8Array>;
  readonly #onReaderGone: () => void;
  /** Null once the body has ended or was cancelled. */
  #controller: ReadableStreamDefaultController<Uint8Array> | null = null;
  #wakeWriter = () => {};
  #isReaderWaiting = false;
  #unreadForMs = 0;

  constructor(onReaderGone: () => void) {
    this.#onReaderGone = onReaderGone;
    const source: UnderlyingSource<Uint8Array> = {
      start: (controller) =>
        void (this.#controller = controller as ReadableStreamDefaultController),
      pull: () => {
        this.#isReaderWaiting = true;
        this.#unreadForMs = 0;
        this.#wakeWriter();
      },
      cancel: () => {
        this.#detach();
        onReaderGone();
      },
    };
    this.body = new ReadableStream(source, { highWaterMark: 0 });
    // The first line makes the server and any proxy send the response's headers.
    this.#enqueue({ kind: "keep-alive" });
  }

  async write(line: StreamLine): Promise<void> {
    this.#enqueue(line);
    while (this.#isFull()) await new Promise<void>((resolve) => (this.#wakeWriter = resolve));
  }

  keepAlive(): void {
    if (!this.#isFull()) return this.#enqueue({ kind: "keep-alive" });
    this.#unreadForMs += keepAliveMs;
    if (this.#unreadForMs >= stallMs) this.#onReaderGone();
  }

  /** Writes the last line. Later writes are ignored. */
  end(line: StreamLine): void {
    this.#enqueue(line);
    this.#controller?.close();
    this.#detach();
  }

  #isFull(): boolean {
    return this.#controller !== null && !this.#isReaderWaiting;
  }

  #enqueue(line: StreamLine): void {
    this.#isReaderWaiting = false;
    this.#controller?.enqueue(Buffer.from(`${JSON.stringify(line)}\n`));
  }

  #detach(): void {
    this.#controller = null;
    this.#wakeWriter();
  }
}
