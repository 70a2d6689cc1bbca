import { isIP } from "node:net";
import { hostname } from "node:os";
import { quoted } from "@sordini/base";
import type { MiddlewareHandler } from "hono";
import type { HttpConfig } from "../config/http.ts";
import { isLoopback } from "../config/machine.ts";
import type { HttpEnv } from "./http-server.ts";

/**
 * Refuses a request for a host name that is not this node's. A web page can point its own name at
 * 127.0.0.1, and a browser then lets it read the responses (DNS rebinding). The `Host` header still
 * has the attacker's name in that case.
 *
 * The node cannot know its names on other interfaces, so it checks connections to those only if
 * `sordini.http.allowed.hosts` is set.
 */
export function checkHost({ allowedHosts, endpoints }: HttpConfig): MiddlewareHandler<HttpEnv> {
  const own = ["localhost", hostname(), ...endpoints.map(({ host }) => host)];
  const names = new Set([...own.map((name) => name.toLowerCase()), ...(allowedHosts ?? [])]);
  return async (context, next) => {
    const localAddress = context.env.incoming.socket.localAddress ?? "";
    if (allowedHosts === null && !isLoopback(localAddress.replace(/^::ffff:/, ""))) return next();
    const host = URL.parse(context.req.url)?.hostname.replace(/^\[(.*)]$/, "$1") ?? "";
    if (isIP(host) !== 0 || names.has(host)) return next();
    const advice = "use an IP address, or add the name to sordini.http.allowed.hosts";
    return context.text(`The host ${quoted(host)} is not allowed: ${advice}\n`, 421);
  };
}
