import { bounded, type LogSink } from "@sordini/base";
import type { ClientApi } from "@sordini/client";
import { type Context, Hono } from "hono";
import type { ContentfulStatusCode } from "hono/utils/http-status";
import { RestError, toRestError } from "./errors.ts";
import { responseTypeFor } from "./media-types.ts";
import { RestRequest } from "./request.ts";
import { identityRoutes, otherRoutes } from "./routes/other.ts";
import type { Handler, Routes } from "./routes/route.ts";
import { schemaRoutes } from "./routes/schemas.ts";
import { settingRoutes } from "./routes/settings.ts";
import { subjectRoutes } from "./routes/subjects.ts";

/** The sender of a request, whom the HTTP listener has already authenticated. */
export interface HttpUser {
  /** Every call of this client runs with the user's rights. */
  readonly client: Pick<ClientApi, "schemaRegistry">;
}

export interface RegistryEnv {
  readonly Variables: { user: HttpUser };
}

export interface RegistryRouteOptions {
  readonly log: LogSink;
  readonly clusterId: () => string;
}

const routes: Routes = { ...subjectRoutes, ...schemaRoutes, ...settingRoutes, ...otherRoutes };

/**
 * Returns Confluent's REST API, with absolute paths. It responds to every request, and every error
 * has the form `{ error_code, message }`. The caller sets the `user` variable and limits the size
 * of request bodies.
 */
export function createRegistryRoutes({ log, clusterId }: RegistryRouteOptions): Hono<RegistryEnv> {
  const app = new Hono<RegistryEnv>();
  for (const [route, handler] of Object.entries({ ...routes, ...identityRoutes(clusterId) })) {
    const [method, path] = route.split(" ") as [string, string];
    // Some tools end their paths with a slash.
    app.on(method, [path, `${path}/`], (context) => serve(context, handler, log));
  }
  app.all("*", (context) => {
    const { method, path } = context.req;
    const message = `The schema registry has no endpoint ${method} ${bounded(path)}`;
    return respondWithError(context, new RestError(404, message));
  });
  return app;
}

async function serve(
  context: Context<RegistryEnv>,
  handler: Handler,
  log: LogSink,
): Promise<Response> {
  try {
    const registry = context.var.user.client.schemaRegistry();
    const result = await handler(new RestRequest(context.req), registry);
    return respond(context, typeof result === "string" ? result : JSON.stringify(result), 200);
  } catch (error) {
    const known = toRestError(error);
    if (known !== null) return respondWithError(context, known);
    // A client that disconnects aborts its call, which is not a failure of this node.
    if (!context.req.raw.signal.aborted) {
      log.error("An HTTP request failed", { reason: String(error) });
    }
    return respondWithError(context, new RestError(500, "The request failed; see the node's log"));
  }
}

function respondWithError(context: Context, { code, message, status }: RestError): Response {
  return respond(context, JSON.stringify({ error_code: code, message }), status);
}

function respond(context: Context, body: string, status: number): Response {
  const headers = { "Content-Type": responseTypeFor(context.req.header("Accept")) };
  return context.body(body, status as ContentfulStatusCode, headers);
}
