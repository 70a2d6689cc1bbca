import type { LogSink } from "@sordini/base";
import type { ServerConfig } from "@sordini/server-config";
import { type HttpConfig, isHttps, urlOf } from "@sordini/server-config/http";
import { isLoopback } from "@sordini/server-config/machine";
import { loginPolicyOf } from "./apps/login-policy.ts";

/** Warns about each listener on which other machines can learn more than the ACLs allow. */
export function warnAboutExposure(config: ServerConfig, http: HttpConfig, log: LogSink): void {
  const { endpoints, authentication } = http;
  const isAnonymous = config.isBroker && loginPolicyOf(config, http).kind === "anonymous";
  const sendsSecrets = authentication.some((kind) => kind !== "certificate");
  for (const endpoint of endpoints) {
    if (isLoopback(endpoint.host)) continue;
    if (config.acls !== undefined && isAnonymous) {
      log.warn("Metrics reveal the names of topics and groups without authentication", {
        listener: urlOf(endpoint),
        advice: "Set sordini.http.authentication, or allow only trusted machines to reach it",
      });
    }
    if (sendsSecrets && !isHttps(endpoint)) {
      log.warn("Passwords or tokens cross the network without encryption", {
        listener: urlOf(endpoint),
        advice: "Send credentials only to an https listener",
      });
    }
  }
}
