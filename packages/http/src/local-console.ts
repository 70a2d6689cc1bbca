// `sordini console` serves the console from the user's own machine. Every call runs with that
// user's credentials, so neither a web page nor another user of the machine may make one.

import { hash, randomBytes, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { getRequestListener } from "@hono/node-server";
import type { LogSink } from "@sordini/base";
import type { ClientApi } from "@sordini/client";
import {
  createConsole,
  type HttpUser,
  LocalHistory,
  type RemoteCluster,
  secretHeader,
  type WebConsole,
} from "@sordini/console";
import { sordiniVersion } from "@sordini/server-config/version";
import { Hono, type MiddlewareHandler } from "hono";
import { Refusal } from "./apps/refusal.ts";
import { isOwnOrigin, limitBody, requireConsoleHeader } from "./apps/request-checks.ts";
import { bodyBytesMax } from "./limits.ts";

export interface LocalConsoleOptions {
  /** Makes all calls. The caller closes it after the console. */
  readonly client: ClientApi;
  readonly cluster: RemoteCluster;
  /** A port of 127.0.0.1, or 0 for any free one. */
  readonly port: number;
  readonly log: Pick<LogSink, "error">;
}

export interface LocalConsole {
  /** The address to open. Its fragment is the secret that grants access. */
  readonly url: string;
  /** Stops listening, and aborts all calls. */
  close(): Promise<void>;
}

const loopback = "127.0.0.1";

/** Serves the console of any Kafka cluster. Rejects with Node's error if it cannot listen. */
export async function serveLocalConsole(options: LocalConsoleOptions): Promise<LocalConsole> {
  const secret = randomBytes(32).toString("hex");
  const { client, cluster, log } = options;
  const history = new LocalHistory(client.admin(), cluster);
  const node = { nodeId: null, version: sordiniVersion(), clusterName: cluster.bootstrap };
  const webConsole = createConsole({ ...node, log, history });
  const routes = createRoutes(webConsole, secret, options);
  const handle = getRequestListener(routes.fetch, { overrideGlobalObjects: false });
  const server = createServer((incoming, outgoing) => void handle(incoming, outgoing));
  await once(server.listen(options.port, loopback), "listening");
  history.start();
  const { port } = server.address() as AddressInfo;
  return {
    url: `http://${loopback}:${port}/ui/#secret=${secret}`,
    async close() {
      history.close();
      const closed = once(server.close(), "close");
      server.closeAllConnections();
      await Promise.all([closed, webConsole.close()]);
    },
  };
}

function createRoutes(webConsole: WebConsole, secret: string, options: LocalConsoleOptions) {
  const { client, cluster, log } = options;
  const user: HttpUser = { owner: loopback, client, isStillValid: () => true };
  const session = { principal: "", loginMethods: [], isAnonymous: false, refusal: null, cluster };
  const checkSecret = requireSecret(secret);
  const routes = new Hono<{ Variables: { user: HttpUser } }>();
  routes.use(checkHostAndOrigin);
  routes.get("/", (context) => context.redirect("/ui/"));
  routes.get("/ui/session", requireConsoleHeader, checkSecret, (context) => context.json(session));
  routes.use("/ui/api/*", requireConsoleHeader, checkSecret, limitBody(bodyBytesMax));
  routes.use("/ui/api/*", (context, next) => {
    context.set("user", user);
    return next();
  });
  routes.route("/", webConsole.api);
  routes.route("/", webConsole.assets);
  routes.onError((error, context) => {
    if (error instanceof Refusal) return context.json({ message: error.message }, error.status);
    log.error("An HTTP request failed", { reason: String(error) });
    return context.json({ message: "The request failed; see the output of sordini console." }, 500);
  });
  return routes;
}

/** Refuses DNS rebinding and cross-site requests. Any port passes, because of SSH tunnels. */
const checkHostAndOrigin: MiddlewareHandler = (context, next) => {
  if (![loopback, "localhost"].includes(new URL(context.req.url).hostname)) {
    throw new Refusal(421, "This console responds only to the hosts 127.0.0.1 and localhost.");
  }
  if (isOwnOrigin(context)) return next();
  throw new Refusal(403, "A page from another origin may not call this console.");
};

/** The secret is not a cookie, because browsers send cookies to every port of a host. */
function requireSecret(secret: string): MiddlewareHandler {
  const expected = hash("sha256", secret, "buffer");
  return (context, next) => {
    const given = hash("sha256", context.req.header(secretHeader) ?? "", "buffer");
    if (timingSafeEqual(given, expected)) return next();
    const message = "Open the whole URL that sordini console printed. Each run has a new secret.";
    throw new Refusal(401, message);
  };
}
