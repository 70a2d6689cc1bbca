import type { LogSink } from "@sordini/base";
import type { ServerConfig } from "@sordini/server-config";
import { additionalBrokersOf } from "@sordini/server-config/additional-brokers";
import type { HttpConfig } from "@sordini/server-config/http";
import { type Context, Hono } from "hono";
import type { Apps } from "./apps/apps.ts";
import { Refusal } from "./apps/refusal.ts";
import type { Users } from "./apps/users.ts";
import { checkHost } from "./host-check.ts";
import type { HttpEnv } from "./http-server.ts";
import type { Scrapes } from "./scrapes.ts";
import type { NodePhase } from "./served-node.ts";

export interface RouteOptions {
  readonly config: ServerConfig;
  readonly http: HttpConfig;
  readonly phase: () => NodePhase;
  /** Returns why the server is not ready, or null. */
  readonly checkReady: () => string | null;
  readonly scrapes: Scrapes;
  readonly users: Users;
  /** Loads the console and the schema registry. */
  readonly apps: () => Promise<Apps>;
  readonly log: LogSink;
}

/** The first path segments of Confluent's REST API. */
const registryPaths = [
  "subjects",
  "schemas",
  "config",
  "mode",
  "compatibility",
  "contexts",
  "associations",
  "v1/metadata",
];

const openMetricsAdvice =
  "To serve metrics without a login, set sordini.http.allow.anonymous.metrics=true.";

/** Returns all routes of the HTTP listener. */
export function createRoutes(options: RouteOptions): Hono<HttpEnv> {
  const { config, http, checkReady, log } = options;
  const app = new Hono<HttpEnv>();
  // These are defaults, which the headers of a response replace.
  app.use(({ env: { outgoing } }, next) => {
    outgoing.setHeader("Cache-Control", "no-store");
    outgoing.setHeader("X-Content-Type-Options", "nosniff");
    return next();
  });

  // The probes come before every check, so that no setting can make an orchestrator kill the node.
  app.get("/healthz/live", (context) => context.text("live\n"));
  app.get("/healthz/ready", (context) => {
    const reason = checkReady();
    return reason === null ? context.text("ready\n") : context.text(`${reason}\n`, 503);
  });

  app.use(checkHost(config, http));
  app.get("/metrics", (context) => scrape(context, "node", options));
  app.get("/metrics/cluster", (context) => scrape(context, "cluster", options));
  // This needs no login, because it reveals only port numbers.
  const portOffsets = additionalBrokersOf(config).map(({ portOffset }) => portOffset);
  app.get("/metrics/targets", (context) => listTargets(context, portOffsets));

  const served = [
    "/healthz/live",
    "/healthz/ready",
    "/metrics",
    "/metrics/cluster",
    "/metrics/targets",
  ];
  if (config.isBroker && config.boolean("sordini.http.console.enable")) {
    served.push("the console at /ui/");
    app.get("/", async (context, next) =>
      context.req.header("Accept")?.includes("text/html") ? context.redirect("/ui/") : next(),
    );
    app.all("/ui/*", async (context) => (await options.apps()).serveConsole(context));
  }
  if (config.isBroker && config.boolean("sordini.http.registry.enable")) {
    served.push("the schema registry at /subjects");
    for (const path of ["/", ...registryPaths.map((name) => `/${name}/*`)]) {
      app.all(path, async (context) => (await options.apps()).serveRegistry(context));
    }
  }

  app.notFound((context) =>
    context.text(`Not found. This node serves ${served.join(", ")}.\n`, 404),
  );
  app.onError((error, context) => {
    log.error("An HTTP request failed", { reason: String(error) });
    return context.text("The request failed; see the node's log\n", 500);
  });
  return app;
}

/**
 * Lists the server's other brokers for Prometheus's HTTP service discovery, under the host name by
 * which Prometheus has reached this one. This broker is left to a static target, which raises an
 * alert even if the machine is down when Prometheus starts.
 */
function listTargets(context: Context<HttpEnv>, portOffsets: readonly number[]): Response {
  const url = new URL(context.req.url);
  const port = Number(url.port || (context.env.connection.identity.isEncrypted ? 443 : 80));
  return context.json([
    { targets: portOffsets.map((offset) => `${url.hostname}:${port + offset}`) },
  ]);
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
  try {
    await options.users.checkScraper(context, node);
  } catch (error) {
    if (!(error instanceof Refusal)) throw error;
    const { status, message, challenges } = error;
    const advice = status === 401 || status === 403 ? ` ${openMetricsAdvice}` : "";
    return context.text(`${message}${advice}\n`, status, { "WWW-Authenticate": challenges });
  }
  return options.scrapes.respond(context, () => metrics[scope]());
}
