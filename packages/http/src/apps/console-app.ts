import { createConsole } from "@sordini/console";
import { sordiniVersion } from "@sordini/server-config/version";
import { type Context, Hono } from "hono";
import { type AppEnv, admitUser } from "./admit.ts";
import { refusalOf } from "./refusal.ts";
import { checkOrigin, requireConsoleHeader } from "./request-checks.ts";
import { createSessionRoutes, sessionSecretOf } from "./session-routes.ts";
import type { Users, UsersOptions } from "./users.ts";

export interface ConsoleApp {
  readonly routes: Hono<AppEnv>;
  close(): Promise<void>;
}

/** Puts the console's endpoints behind the login. Its static files need no login. */
export function createConsoleApp(users: Users, { config, http, log }: UsersOptions): ConsoleApp {
  const { nodeId } = config;
  const clusterName = config.text("sordini.http.console.cluster.name") || undefined;
  const webConsole = createConsole({ log, nodeId, clusterName, version: sordiniVersion() });
  const admit = admitUser(users, {
    clientId: "sordini-console",
    sessionSecretOf: (context: Context) => sessionSecretOf(context, nodeId),
  });
  const routes = new Hono<AppEnv>();
  routes.use(checkOrigin(http));
  routes.use("/ui/session", requireConsoleHeader);
  routes.route("/ui/session", createSessionRoutes(users, nodeId));
  routes.use("/ui/api/*", requireConsoleHeader, admit);
  routes.route("/", webConsole.api);
  routes.route("/", webConsole.assets);
  // The response has no challenge, because a browser would open its own login dialog.
  routes.onError((error, context) => {
    const { status, message } = refusalOf(error, context, log);
    return context.json({ message }, status);
  });
  return { routes, close: () => webConsole.close() };
}
