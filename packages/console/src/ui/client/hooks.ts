import { signal } from "@preact/signals";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import {
  type ChangeName,
  call,
  type Input,
  type Output,
  type QueryName,
  readStream,
  type StreamName,
} from "./calls.ts";
import { type ApiError, pause, toApiError } from "./http.ts";
import { type Reading, showReading } from "./liveness.ts";
import { canRequest } from "./session.ts";

const retryMs = 2000;
/** Data is out of date once its refresh is this late. */
const overdueMs = 10_000;
const typingPauseMs = 250;

const changeCount = signal(0);

/** Runs every query again, because the cluster has changed. */
export function refreshAll(): void {
  changeCount.value++;
}

export interface Query<Data> {
  /** The latest result for the current input, or undefined if there is none yet. */
  readonly data: Data | undefined;
  /** Why the latest attempt failed. If there is data too, the page is marked as out of date. */
  readonly error: ApiError | null;
  readonly receivedAtMs?: number | undefined;
  readonly refresh: () => void;
}

export interface QueryOptions {
  /** The pause between a response and the next request, or null for no polling. Default: 5 s. */
  readonly refreshMs?: number | null;
  readonly timeoutMs?: number;
}

/**
 * Keeps the result of a query current while the tab is visible, and retries temporary failures.
 * A denial ends the polling. An input of null runs nothing. Inputs are compared by value.
 */
export function useQuery<Name extends QueryName>(
  name: Name,
  input: Input<Name> | null,
  { refreshMs = 5000, timeoutMs }: QueryOptions = {},
): Query<Output<Name>> {
  const key = JSON.stringify([name, input]);
  const [refreshCount, setRefreshCount] = useState(0);
  const [result, setResult] = useState<{ key: string; data?: Output<Name> } & Reading>();
  const current = result?.key === key ? result : undefined;
  useLayoutEffect(
    () => (current?.data === undefined ? undefined : showReading(current)),
    [current],
  );

  useEffect(() => {
    if (input === null || !canRequest.value) return;
    return runUntilCleanup(async (signal) => {
      while (!signal.aborted) {
        let delayMs = refreshMs;
        const sentAtMs = Date.now();
        try {
          const data = await call(name, input, { signal, timeoutMs });
          const receivedAtMs = Date.now();
          // A query that is always slow is not late.
          const periodMs = (refreshMs ?? Infinity) + (receivedAtMs - sentAtMs);
          const expiresAtMs = receivedAtMs + periodMs + overdueMs;
          if (!signal.aborted) setResult({ key, data, receivedAtMs, expiresAtMs, error: null });
        } catch (thrown) {
          if (signal.aborted) return;
          const error = toApiError(thrown);
          // Data that was deleted, or that is now refused, must disappear.
          const keepsData = error.isTemporary || error.status === 401 || error.status === 500;
          const failed = { key, error, receivedAtMs: 0, expiresAtMs: 0 };
          setResult((old) => (keepsData && old?.key === key ? { ...old, error } : failed));
          // Each denial is audited, so only the user repeats a denied query.
          if (error.status === 403) return;
          if (error.isTemporary) delayMs = retryMs;
        }
        if (delayMs === null) return;
        await pause(delayMs, signal);
      }
    });
  }, [key, refreshMs, refreshCount, canRequest.value, changeCount.value]);

  const refresh = () => setRefreshCount((count) => count + 1);
  return {
    data: current?.data,
    error: current?.error ?? null,
    receivedAtMs: current?.receivedAtMs,
    refresh,
  };
}

export type ChangeResult<Name extends ChangeName> =
  { readonly output: Output<Name> } | { readonly error: ApiError };

/** Makes a change, and then refreshes every query. Pages use it through `ChangeDialog`. */
export async function runChange<Name extends ChangeName>(
  name: Name,
  input: Input<Name>,
): Promise<ChangeResult<Name>> {
  try {
    return { output: await call(name, input) };
  } catch (thrown) {
    return { error: toApiError(thrown) };
  } finally {
    // Even a change that failed may have taken effect.
    refreshAll();
  }
}

export interface Stream {
  /** "connecting" includes reconnecting. "idle" means that the input is null. */
  readonly status: "idle" | "connecting" | "open" | "ended" | "failed";
  readonly error: ApiError | null;
  /** Opens the stream again with its original input. */
  readonly restart: () => void;
}

export interface StreamOptions<Name extends StreamName> {
  readonly onItem: (item: Output<Name>) => void;
  /** Called when the stream starts from its original input. Discard earlier items here. */
  readonly onStart?: () => void;
  /**
   * Returns the input with which to continue after an interruption, such as a hidden tab or a lost
   * node. Without it, the stream starts over.
   */
  readonly resume?: (input: Input<Name>) => Input<Name>;
}

/** Reads a stream while the tab is visible. An input of null closes it. */
export function useStream<Name extends StreamName>(
  name: Name,
  input: Input<Name> | null,
  options: StreamOptions<Name>,
): Stream {
  const [restartCount, setRestartCount] = useState(0);
  const key = JSON.stringify([name, input, restartCount]);
  const [state, setState] = useState<Pick<Stream, "status" | "error"> & { key: string }>();
  const latest = useRef(options);
  latest.current = options;
  const startedKey = useRef("");
  const current = state?.key === key ? state : undefined;
  const isOver = current?.status === "ended" || current?.status === "failed";

  useEffect(() => {
    if (input === null) {
      startedKey.current = "";
      return setState(undefined);
    }
    if (isOver || !canRequest.value) return;
    return runUntilCleanup(async (signal) => {
      const report = (status: Stream["status"], error: ApiError | null = null) => {
        if (!signal.aborted) setState({ key, status, error });
      };
      while (!signal.aborted) {
        const resumed = startedKey.current === key ? latest.current.resume?.(input) : undefined;
        if (resumed === undefined) latest.current.onStart?.();
        startedKey.current = key;
        try {
          const items = readStream(name, resumed ?? input, {
            signal,
            onOpen: () => report("open"),
          });
          for await (const item of items) latest.current.onItem(item);
          return report("ended");
        } catch (thrown) {
          const error = toApiError(thrown);
          // The stream continues after the next login.
          if (!error.isTemporary && error.status !== 401) return report("failed", error);
          report("connecting", error);
        }
        if (!signal.aborted) await pause(retryMs, signal);
      }
    });
  }, [key, canRequest.value]);

  const status = current?.status ?? (input === null ? "idle" : "connecting");
  const restart = () => setRestartCount((count) => count + 1);
  return { status, error: current?.error ?? null, restart };
}

/** Returns `text` once the user has stopped typing, so that a keystroke causes no request. */
export function useDebounced(text: string): string {
  const [debounced, setDebounced] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => setDebounced(text), typingPauseMs);
    return () => clearTimeout(timer);
  }, [text]);
  return debounced;
}

/** Starts a task, and returns the cleanup function of an effect, which aborts it. */
function runUntilCleanup(task: (signal: AbortSignal) => Promise<void>): () => void {
  const controller = new AbortController();
  void task(controller.signal);
  return () => controller.abort();
}
