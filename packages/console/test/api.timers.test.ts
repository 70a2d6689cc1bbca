import { gunzipSync } from "node:zlib";
import { Client, type ErrorCode, SordiniError } from "@sordini/client";
import { Hono } from "hono";
import * as v from "valibot";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { callLimits } from "../src/api/calls.ts";
import { change, type Endpoint, longChange, query, stream } from "../src/api/endpoint.ts";
import { type ApiEnv, createApi } from "../src/api/routes.ts";
import { stallMs } from "../src/api/stream-body.ts";
import { callDeadlineMs, keepAliveMs, type StreamLine } from "../src/protocol.ts";

const noInput = v.object({});

/** Serves one endpoint. Its client never connects, because no handler here uses it. */
function serve(endpoint: Endpoint) {
  const log = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
  const api = createApi({ test: endpoint }, { log, nodeId: 1, version: "1.0.0" });
  const client = new Client({ bootstrap: "127.0.0.1:1" });
  const login = { isValid: true };
  const app = new Hono<ApiEnv>();
  app.use((http, next) => {
    const owner = http.req.header("Address") ?? "10.0.0.1";
    const isStillValid = () => login.isValid;
    http.set("user", { owner, client, isStillValid });
    return next();
  });
  app.route("/", api.routes);
  onTestFinished(async () => {
    await api.close();
    await client.close();
    vi.useRealTimers();
  });
  const post = async (init: RequestInit = {}, name = "test") =>
    app.request(`/ui/api/${name}`, { method: "POST", body: "{}", ...init });
  return { post, log, login, close: api.close };
}

function useFakeTimers(): void {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "setInterval", "clearInterval"] });
}

function whenAborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => signal.addEventListener("abort", () => resolve()));
}

async function linesOf(response: Response): Promise<StreamLine[]> {
  const lines = (await response.text()).trimEnd().split("\n");
  return lines.map((line) => JSON.parse(line) as StreamLine);
}

describe("a query or a change", () => {
  test.each([
    ["{", "The request's body must be JSON."],
    [
      '{"count":"1"}',
      'The field "count" is invalid. Invalid type: Expected number but received "1"',
    ],
  ])("the input %s is refused", async (body, message) => {
    const { post } = serve(query(v.object({ count: v.number() }), ({ count }) => count));
    const response = await post({ body });
    expect(await response.json()).toEqual({ status: 400, code: "INVALID_REQUEST", message });
  });

  test("a huge input, an unknown name and a GET request reach no handler", async () => {
    const handle = vi.fn();
    const { post } = serve(change("none", noInput, handle));
    expect((await post({ body: " ".repeat(5 << 20) })).status).toBe(413);
    const manyValues = `{"ignored":[${"{},".repeat(100_000)}{}]}`;
    expect((await post({ body: manyValues })).status).toBe(400);
    expect((await post({}, "constructor")).status).toBe(404);
    expect((await post({ method: "GET", body: null })).status).toBe(404);
    expect(handle).not.toHaveBeenCalled();
  });

  test("a browser that leaves while it sends its input causes no log message", async () => {
    const { post, log } = serve(change("none", noInput, vi.fn()));
    const body = new ReadableStream({
      pull: (controller) => controller.error(new Error("aborted")),
    });
    const init = { body, duplex: "half", headers: { "Content-Length": "2" } } as const;
    expect((await post(init)).status).toBe(400);
    expect(log.error).not.toHaveBeenCalled();
  });

  test.each<[ErrorCode, number]>([
    ["TOPIC_AUTHORIZATION_FAILED", 403],
    ["UNKNOWN_TOPIC_OR_PARTITION", 404],
    ["SUBJECT_NOT_FOUND", 404],
    ["TOPIC_ALREADY_EXISTS", 409],
    ["INVALID_CONFIG", 400],
    ["NETWORK_EXCEPTION", 502],
    ["REQUEST_TIMED_OUT", 504],
  ])("%s has status %i", async (code, status) => {
    const { post } = serve(query(noInput, () => Promise.reject(new SordiniError(code, "No."))));
    const response = await post();
    expect([response.status, await response.json()]).toEqual([
      status,
      { status, code, message: "No." },
    ]);
  });

  test("an unexpected error is logged, but not revealed", async () => {
    const { post, log } = serve(query(noInput, () => Promise.reject(new Error("secret"))));
    const response = await post();
    expect(response.status).toBe(500);
    expect(await response.text()).not.toContain("secret");
    expect(log.error).toHaveBeenCalledOnce();
  });

  test("a large result is compressed if the browser accepts that", async () => {
    const result = "x".repeat(100_000);
    const { post } = serve(query(noInput, () => result));
    expect(await (await post()).json()).toBe(result);
    const response = await post({ headers: { "Accept-Encoding": "gzip, br" } });
    expect(gunzipSync(await response.arrayBuffer()).toString()).toBe(`"${result}"`);
  });

  test("a call is aborted when the browser leaves, and at its deadline", async () => {
    useFakeTimers();
    const signals: AbortSignal[] = [];
    const { post } = serve(
      query(noInput, (_, { signal }) => (signals.push(signal), whenAborted(signal))),
    );
    const browser = new AbortController();
    const left = post({ signal: browser.signal });
    const late = post();
    await vi.waitUntil(() => signals.length === 2);
    browser.abort();
    await left;
    expect(signals.filter(({ aborted }) => aborted)).toHaveLength(1);
    await vi.advanceTimersByTimeAsync(callDeadlineMs);
    expect((await late).status).toBe(504);
  });

  test("a change that outlasts its deadline is not reported as over", async () => {
    useFakeTimers();
    const started = Promise.withResolvers<void>();
    const handle = () => {
      started.resolve();
      return new Promise<void>(() => {});
    };
    const late = serve(change("none", noInput, handle)).post();
    await started.promise;
    await vi.advanceTimersByTimeAsync(callDeadlineMs);
    expect(await (await late).text()).toContain("may still be running on the node");
  });

  test.each([
    ["result", () => 7, [{ kind: "item", item: 7 }, { kind: "end" }]],
    [
      "failure",
      () => Promise.reject(new SordiniError("INVALID_RECORD", "No.")),
      [{ kind: "failure", failure: { status: 400, code: "INVALID_RECORD", message: "No." } }],
    ],
  ])("a long change reports its %s after any time", async (_, finish, expected) => {
    useFakeTimers();
    const work = Promise.withResolvers<void>();
    const lines = linesOf(
      await serve(longChange("none", noInput, () => work.promise.then(finish))).post(),
    );
    await vi.advanceTimersByTimeAsync(10 * callDeadlineMs);
    work.resolve();
    expect((await lines).filter(({ kind }) => kind !== "keep-alive")).toEqual(expected);
  });

  test("a handler that ignores its abort still counts against its user's limit", async () => {
    const { promise, resolve } = Promise.withResolvers<void>();
    const handle = vi.fn(() => promise);
    const { post } = serve(query(noInput, handle));
    for (let count = 1; count <= callLimits.requests.perClient; count++) {
      const browser = new AbortController();
      const response = post({ signal: browser.signal });
      await vi.waitUntil(() => handle.mock.calls.length === count, { interval: 1 });
      browser.abort();
      await response;
    }
    expect((await post()).status).toBe(429);
    resolve();
    await expect.poll(async () => (await post()).status).toBe(200);
  });

  test("calls share a resource until the console closes", async () => {
    const resource = { open: vi.fn(() => "worker"), close: vi.fn() };
    const { post, close } = serve(query(noInput, (_, { use }) => use(resource)));
    await Promise.all([post(), post()]);
    await close();
    expect((await post()).status).toBe(503);
    expect(resource.open).toHaveBeenCalledOnce();
    expect(resource.close.mock.calls).toEqual([["worker"]]);
  });
});

describe("a stream", () => {
  /** Serves a stream that never ends by itself. An idle one waits after its first item. */
  function serveEndless({ isIdle }: { isIdle: boolean }) {
    const state = { items: 0, isStopped: false };
    const endpoint = stream(noInput, async function* (_, { signal }) {
      const aborted = whenAborted(signal);
      try {
        for (;;) {
          yield ++state.items;
          if (isIdle) await aborted;
        }
      } finally {
        state.isStopped = true;
      }
    });
    return { ...serve(endpoint), state };
  }

  test("its items are followed by its end, or by its failure", async () => {
    const { post } = serve(
      stream(v.boolean(), async function* (fails) {
        yield "a\nb";
        if (fails) throw new SordiniError("TOPIC_AUTHORIZATION_FAILED", "No.");
      }),
    );
    const start = [{ kind: "keep-alive" }, { kind: "item", item: "a\nb" }];
    const failure = { status: 403, code: "TOPIC_AUTHORIZATION_FAILED", message: "No." };
    expect(await linesOf(await post({ body: "false" }))).toEqual([...start, { kind: "end" }]);
    expect(await linesOf(await post({ body: "true" }))).toEqual([
      ...start,
      { kind: "failure", failure },
    ]);
  });

  test("it waits for a browser that does not read, and finally gives up", async () => {
    useFakeTimers();
    const { post, state } = serveEndless({ isIdle: false });
    await post();
    await vi.advanceTimersByTimeAsync(stallMs - 1);
    expect(state).toEqual({ items: 1, isStopped: false });
    await vi.advanceTimersByTimeAsync(1);
    await vi.waitUntil(() => state.isStopped);
    expect(vi.getTimerCount()).toBe(0);
  });

  test("it produces an item only when the browser has taken the earlier ones", async () => {
    useFakeTimers();
    const { post, state } = serveEndless({ isIdle: false });
    const reader = (await post()).body!.getReader();
    for (const _line of ["keep-alive", "item", "item"]) await reader.read();
    await vi.advanceTimersByTimeAsync(keepAliveMs);
    expect(state.items).toBe(2);
  });

  test("it stops when the browser cancels it", async () => {
    const { post, state } = serveEndless({ isIdle: true });
    await (await post()).body!.cancel();
    await vi.waitUntil(() => state.isStopped);
  });

  test("an idle one sends keep-alives, and ends within a second of its login", async () => {
    useFakeTimers();
    const { post, login } = serveEndless({ isIdle: true });
    const lines = linesOf(await post());
    await vi.advanceTimersByTimeAsync(2 * keepAliveMs);
    login.isValid = false;
    await vi.advanceTimersByTimeAsync(1000);
    const kinds = (await lines).map((line) =>
      line.kind === "failure" ? line.failure.status : line.kind,
    );
    expect(kinds).toEqual(["keep-alive", "item", "keep-alive", "keep-alive", 401]);
  });

  test("it ends when the console closes", async () => {
    const { post, close, state } = serveEndless({ isIdle: true });
    const lines = linesOf(await post());
    await close();
    expect((await lines).at(-1)).toMatchObject({ failure: { status: 503 } });
    await vi.waitUntil(() => state.isStopped);
  });

  test("streams are bounded for each anonymous user's address, and in total", async () => {
    const { post } = serveEndless({ isIdle: true });
    const { total, perClient } = callLimits.streams;
    const open = async (user: number) =>
      (await post({ headers: { Address: `10.0.0.${user}` } })).status;
    for (let user = 0; user < total / perClient; user++) {
      for (let count = 0; count < perClient; count++) expect(await open(user)).toBe(200);
      expect(await open(user)).toBe(429);
    }
    expect(await open(total)).toBe(429);
  });
});
