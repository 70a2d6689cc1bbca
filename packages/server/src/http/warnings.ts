import type { LogSink } from "@sordini/base";
import { type HttpConfig, isHttps, urlOf } from "../config/http.ts";
import { isLoopback } from "../config/machine.ts";

/** Warns about each listener on which other machines can learn more than the ACLs allow. */
export function warnAboutExposure(
  { endpoints, authentication }: HttpConfig,
  { hasAcls, log }: { readonly hasAcls: boolean; readonly log: LogSink },
): void {
  const sendsSecrets = authentication.some((kind) => kind !== "certificate");
  for (const endpoint of endpoints) {
    if (isLoopback(endpoint.host)) continue;
    if (hasAcls && authentication.length === 0) {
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
