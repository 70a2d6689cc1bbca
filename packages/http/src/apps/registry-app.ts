import { createRegistryRoutes } from "@sordini/registry";
import { Hono } from "hono";
import { type AppEnv, admitUser } from "./admit.ts";
import { refusalOf } from "./refusal.ts";
import { checkOrigin } from "./request-checks.ts";
import type { Users, UsersOptions } from "./users.ts";

/** Puts Confluent's REST API behind the login. It accepts no session cookie. */
export function createRegistryApp(users: Users, { http, log }: UsersOptions): Hono<AppEnv> {
  const routes = new Hono<AppEnv>();
  routes.use(checkOrigin(http), admitUser(users, { clientId: "sordini-schema-registry" }));
  const clusterId = () => users.runningNode().metadata.clusterId ?? "";
  routes.route("/", createRegistryRoutes({ log, clusterId }));
  routes.onError((error, context) => {
    const { status, message, challenges } = refusalOf(error, context, log);
    // Confluent's codes begin with the status, such as 40101.
    const body = JSON.stringify({ error_code: status * 100 + 1, message });
    return context.body(body, status, {
      "Content-Type": "application/vnd.schemaregistry.v1+json",
      "WWW-Authenticate": challenges,
    });
  });
  return routes;
}
