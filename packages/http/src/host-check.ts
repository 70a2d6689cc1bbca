import { isIP } from "node:net";
import { hostname } from "node:os";
import { quoted } from "@sordini/base";
import type { ServerConfig } from "@sordini/server-config";
import type { HttpConfig } from "@sordini/server-config/http";
import { isLoopback } from "@sordini/server-config/machine";
import type { MiddlewareHandler } from "hono";
import type { HttpEnv, HttpRequest } from "./http-server.ts";

// A web page can point its own name at this node's address, and a browser then lets it read the
// responses (DNS rebinding). The `Host` header still has the attacker's name in that case.
// Only browsers can be misused in this way, so other programs may use any name.

/** Matches the names that cannot be registered in the public DNS, such as a container's. */
const privateName = /^[^.]+$|\.(localhost|local|internal|svc)$/;

/**
 * Refuses a browser's request for a host name that is not this node's. The node cannot know all its
 * external names, so a request that does not arrive on loopback is checked only if
 * `sordini.http.allowed.hosts` is set.
 */
export function checkHost(config: ServerConfig, http: HttpConfig): MiddlewareHandler<HttpEnv> {
  const names = ownNames(config, http);
  return async (context, next) => {
    const { localAddress } = context.env.incoming.socket;
    if (http.allowedHosts === null && !isLoopbackAddress(localAddress)) return next();
    const host = hostOf(context);
    if (isIP(host) !== 0 || names.has(host) || !mayBeBrowser(context)) return next();
    return context.text(`${foreignHostMessage(host)}\n`, 421);
  };
}

/**
 * Returns the check for routes that need no login, which a web page could otherwise use on any
 * interface. It returns an error message, or null if no attacker can own the request's host name.
 */
export function anonymousHostCheck(
  config: ServerConfig,
  http: HttpConfig,
): (request: HttpRequest) => string | null {
  const names = ownNames(config, http);
  return (request) => {
    const host = hostOf(request);
    const isSafe = isIP(host) !== 0 || names.has(host) || privateName.test(host);
    return isSafe || !mayBeBrowser(request) ? null : foreignHostMessage(host);
  };
}

/** Accepts a socket's address, which may be an IPv4 address that is mapped to IPv6. */
export function isLoopbackAddress(address: string | undefined): boolean {
  return isLoopback((address ?? "").replace(/^::ffff:/, ""));
}

/**
 * A page can replace `User-Agent` in some browsers, it can suppress `Referer`, and a GET over plain
 * HTTP has neither `Origin` nor `Sec-Fetch-Site`. But a browser adds `Accept-Language` to every
 * request that lacks it, and a page can only change its value. The console is only for browsers.
 */
function mayBeBrowser({ env, req }: HttpRequest): boolean {
  if (req.path.startsWith("/ui")) return true;
  const { headers } = env.incoming;
  if (["origin", "referer", "sec-fetch-site"].some((name) => name in headers)) return true;
  if (headers["user-agent"]?.startsWith("Mozilla/")) return true;
  // Node's `fetch` sends this header without `Sec-Fetch-Site`, which no page can do.
  if ("sec-fetch-mode" in headers) return false;
  return "accept-language" in headers;
}

function ownNames(config: ServerConfig, http: HttpConfig): ReadonlySet<string> {
  const advertised = config.brokerListeners.flatMap((listener) => listener.advertised ?? []);
  const hosts = [...http.endpoints, ...advertised].map(({ host }) => host);
  const names = ["localhost", hostname(), ...hosts, ...(http.allowedHosts ?? [])];
  return new Set(names.map((name) => name.toLowerCase()));
}

function hostOf({ req }: HttpRequest): string {
  return URL.parse(req.url)?.hostname.replace(/^\[(.*)]$/, "$1") ?? "";
}

function foreignHostMessage(host: string): string {
  const advice = "use an IP address, or add the name to sordini.http.allowed.hosts";
  return `The host ${quoted(host)} is not allowed: ${advice}`;
}
