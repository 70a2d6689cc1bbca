import { signal } from "@preact/signals";
import { sleep } from "@sordini/base/waiting";
import type { ApiFailure } from "../../protocol.ts";
import { secretHeaders } from "./secret.ts";

/** A failed request. Its message is a sentence that can be shown to the user. */
export class ApiError extends Error {
  override readonly name = "ApiError";
  /** The HTTP status. It is 503 if the node did not respond. */
  readonly status: number;
  readonly code: string;

  constructor({ status, code, message }: ApiFailure) {
    super(message);
    this.status = status;
    this.code = code;
  }

  /** Whether the node that serves the console is down, starting or stopping. */
  get isDisconnected(): boolean {
    return this.status === 503;
  }

  /** Whether the same request may succeed later, without the user doing anything. */
  get isTemporary(): boolean {
    return this.status === 429 || this.status >= 502;
  }
}

/** Converts whatever a request threw. The browser does not tell why a connection failed. */
export function toApiError(error: unknown): ApiError {
  if (error instanceof ApiError) return error;
  const message = "The node that serves this console is not responding.";
  return new ApiError({ status: 503, code: "NETWORK_EXCEPTION", message });
}

/** Hidden tabs make no requests, because all tabs share six connections to the node. */
export const isVisible = signal(!document.hidden);
document.addEventListener("visibilitychange", () => (isVisible.value = !document.hidden));

interface RequestOptions {
  readonly method: "GET" | "POST" | "DELETE";
  readonly body?: unknown;
  readonly signal?: AbortSignal;
}

/** Sends a request to the node. Rejects unless the response has a success status. */
export async function request(path: string, options: RequestOptions): Promise<Response> {
  const response = await fetch(path, {
    method: options.method,
    // Another site cannot set a custom header, so the listener requires one against CSRF.
    headers: { "X-Sordini-Console": "1", "Content-Type": "application/json", ...secretHeaders() },
    body: options.body === undefined ? null : JSON.stringify(options.body),
    signal: options.signal ?? null,
  });
  if (response.ok) return response;
  throw new ApiError(await failureOf(response));
}

async function failureOf(response: Response): Promise<ApiFailure> {
  const { status, headers } = response;
  const code = `HTTP_${status}`;
  if (headers.get("Content-Type")?.startsWith("application/json")) {
    const body = (await response.json()) as Partial<ApiFailure>;
    return { status, code: body.code ?? code, message: body.message ?? response.statusText };
  }
  // A proxy responds with its own error page if it cannot reach the node.
  if (status >= 502) return toApiError(null);
  return { status, code, message: (await response.text()).slice(0, 500) };
}

/** Resolves after a delay, or at once when the signal aborts. */
export function pause(delayMs: number, signal: AbortSignal): Promise<void> {
  const after = (ms: number, callback: () => void) => {
    const timer = setTimeout(callback, ms);
    return { cancel: () => clearTimeout(timer) };
  };
  return sleep({ after }, delayMs, signal);
}
