import type { LogSink } from "@sordini/base";
import { type Context, Hono } from "hono";
import type { HttpConfig } from "../config/http.ts";
import type { Access } from "./access.ts";
import { checkHost } from "./host-check.ts";
import type { HttpEnv } from "./http-server.ts";
import type { Readiness } from "./readiness.ts";
import type { Scrapes } from "./scrapes.ts";
import type { NodePhase } from "./served-node.ts";

export interface RouteOptions {
  readonly http: HttpConfig;
  readonly phase: () => NodePhase;
  readonly readiness: Readiness;
  readonly scrapes: Scrapes;
  /** Null if no authentication is required. */
  readonly access: Promise<Access> | null;
  readonly log: LogSink;
}

const paths = "/healthz/live, /healthz/ready, /metrics and /metrics/cluster";

/** Returns all routes of the HTTP listener. */
export function createRoutes(options: RouteOptions): Hono<HttpEnv> {
  const { http, phase, readiness, log } = options;
  const app = new Hono<HttpEnv>();
  app.use((context, next) => {
    context.header("Cache-Control", "no-store");
    context.header("X-Content-Type-Options", "nosniff");
    return next();
  });

  // The probes come before every check, so that no setting can make an orchestrator kill the node.
  app.get("/healthz/live", (context) => context.text("live\n"));
  app.get("/healthz/ready", (context) => {
    const reason = readiness.check(phase());
    return reason === null ? context.text("ready\n") : context.text(`${reason}\n`, 503);
  });

  app.use(checkHost(http));
  app.get("/metrics", (context) => scrape(context, "node", options));
  app.get("/metrics/cluster", (context) => scrape(context, "cluster", options));

  app.notFound((context) => context.text(`Not found. This node serves GET ${paths}.\n`, 404));
  app.onError((error, context) => {
    log.error("An HTTP request failed", { reason: String(error) });
    return context.text("The request failed; see the node's log\n", 500);
  });
  return app;
}

async function scrape(
  context: Context<HttpEnv>,
  scope: "node" | "cluster",
  options: RouteOptions,
): Promise<Response> {
  const phase = options.phase();
  const node = phase.kind === "running" ? phase.node : null;
  if (node === null || node.metrics === null) {
    return context.text("The node is starting or shutting down; retry\n", 503);
  }
  const { metrics } = node;
  const access = await options.access;
  if (access !== null) {
    const caller = await access.authenticate(context, node);
    if (caller instanceof Response) return caller;
    if (!access.allows(caller, "describe", node)) {
      return context.text(
        `${caller.principal} lacks the describe permission on the cluster\n`,
        403,
      );
    }
  }
  return options.scrapes.respond(context, () => metrics[scope]());
}
