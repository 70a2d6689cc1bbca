import { quoted } from "@sordini/base";
import type { HttpConfig } from "@sordini/server-config/http";
import type { Context, MiddlewareHandler } from "hono";
import { bodyLimit } from "hono/body-limit";
import { Refusal } from "./refusal.ts";

/**
 * Refuses the requests that a page of another site makes through a user's browser (CSRF). Browsers
 * send `Origin` with every request that can change something, and other clients send none.
 */
export function checkOrigin({ allowedHosts }: HttpConfig): MiddlewareHandler {
  return (context, next) => {
    if (isOwnOrigin(context)) return next();
    // Allowed hosts count too, because of proxies.
    const origin = context.req.header("Origin") ?? "";
    const url = URL.parse(origin);
    if (url !== null && allowedHosts?.includes(url.hostname)) return next();
    throw new Refusal(
      403,
      `A page from ${quoted(origin)} may not call this node. ` +
        "If that is a proxy for this node, add its name to sordini.http.allowed.hosts.",
    );
  };
}

/** Returns false if a page of another host or port sent the request. The scheme is ignored. */
export function isOwnOrigin({ req }: Pick<Context, "req">): boolean {
  const origin = req.header("Origin");
  if (origin === undefined) return true;
  const url = URL.parse(origin);
  return url !== null && url.host === req.header("Host")?.toLowerCase();
}

/** A page of another origin cannot add a header, because this node never grants CORS. */
export const requireConsoleHeader: MiddlewareHandler = (context, next) => {
  if (context.req.header("X-Sordini-Console") === "1") return next();
  throw new Refusal(403, "A request of the console must have the header X-Sordini-Console: 1.");
};

/** Refuses a body of more than `bytesMax`, whether or not the request declares its length. */
export function limitBody(bytesMax: number): MiddlewareHandler {
  const limit = bodyLimit({
    maxSize: bytesMax,
    onError: () => {
      throw new Refusal(413, `The request's body must be at most ${bytesMax} bytes.`);
    },
  });
  return (context, next) => {
    // Without a declared length, `bodyLimit` copies the request. Node's Request class cannot copy
    // the adapter's lightweight one, so it is converted first.
    const { url, method, headers, signal, body } = context.req.raw;
    if (body !== null && !headers.has("Content-Length")) {
      context.req.raw = new Request(url, { method, headers, signal, body, duplex: "half" });
    }
    return limit(context, next);
  };
}
