import { join } from "node:path";
import { createCluster } from "@sordini/testing";
import { expect, test } from "vitest";

/** Logs the URL of each module that a node loads. */
const tracingHook = `
  import { registerHooks } from "node:module";
  registerHooks({ load: (url, context, next) => (console.error(url), next(url, context)) });
`;
/** A broker without a listener still serves the delegated requests of other brokers. */
const ownHttpModules = "/packages/http/src/(?!delegation/)";
const httpModules = ["/hono/", "/@hono/", "/@prometheus-io/", ownHttpModules, "/src/metrics/"];

test.each([
  [false, []],
  [true, httpModules],
])("a node loads HTTP and metrics code only for a listener (%s)", async (http, expected) => {
  const lines: string[] = [];
  const hook = `data:text/javascript,${encodeURIComponent(tracingHook)}`;
  await using cluster = await createCluster({
    brokers: 1,
    http,
    launcher: ["env", `NODE_OPTIONS=--import=${hook}`],
    onLogLine: (_, line) => void lines.push(line),
  });
  await cluster.node(1).start({ program: join(import.meta.dirname, "../bin/server.js") });
  await cluster.node(1).stop();
  const isLoaded = (pattern: string) => lines.some((line) => new RegExp(pattern).test(line));
  expect(isLoaded("/server/src/broker-node.ts")).toBe(true);
  expect(httpModules.filter(isLoaded)).toEqual(expected);
  // Only the first request to the console or the registry loads the SDK.
  expect(["/packages/client/", "/delegation/user-clients.ts"].filter(isLoaded)).toEqual([]);
});
