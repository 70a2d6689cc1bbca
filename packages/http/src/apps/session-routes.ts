import type { NodeId } from "@sordini/base";
import { type Context, Hono } from "hono";
import { deleteCookie, getCookie, setCookie } from "hono/cookie";
import type { HttpEnv } from "../http-server.ts";
import { loginBytesMax } from "../limits.ts";
import { type Credentials, passwordCredentials, tokenCredentials } from "../logins.ts";
import { Refusal } from "./refusal.ts";
import { limitBody } from "./request-checks.ts";
import type { Users } from "./users.ts";

const methodNames = { basic: "password", bearer: "token", certificate: "certificate" } as const;

/** Browsers share cookies between ports, and several nodes may run on one machine. */
function cookieName(nodeId: NodeId): string {
  return `sordini-session-${nodeId}`;
}

/** Returns the secret of the request's session, if it has the cookie. */
export function sessionSecretOf(context: Context, nodeId: NodeId): string | undefined {
  return getCookie(context, cookieName(nodeId));
}

/** Returns the routes that describe (GET), open (POST) and end (DELETE) the console's session. */
export function createSessionRoutes(users: Users, nodeId: NodeId): Hono<HttpEnv> {
  const app = new Hono<HttpEnv>();

  const describe = async (context: Context<HttpEnv>, secret?: string): Promise<Response> => {
    const identity = await users.identify(context, secret);
    const { isAnonymous, kinds, refusal } = await users.loginOptions(context);
    const loginMethods = kinds.map((kind) => methodNames[kind]);
    const principal = identity?.principal ?? null;
    const canLogOut = secret !== undefined && users.hasSession(secret);
    return context.json({ nodeId, principal, canLogOut, loginMethods, isAnonymous, refusal });
  };

  const endSession = (context: Context<HttpEnv>): void => {
    const secret = sessionSecretOf(context, nodeId);
    if (secret !== undefined) users.logOut(secret);
  };

  app.get("/", (context) => describe(context, sessionSecretOf(context, nodeId)));

  app.post("/", limitBody(loginBytesMax), async (context) => {
    const credentials = parseLogin(await context.req.text());
    const secret = await users.logIn(context, credentials);
    if (secret === null) {
      const what = credentials.mechanism === "PLAIN" ? "user name or password" : "token";
      throw new Refusal(401, `The ${what} is invalid.`);
    }
    endSession(context);
    setCookie(context, cookieName(nodeId), secret, cookieOptions(context));
    return describe(context, secret);
  });

  app.delete("/", (context) => {
    endSession(context);
    deleteCookie(context, cookieName(nodeId), cookieOptions(context));
    return describe(context);
  });
  return app;
}

function cookieOptions(context: Context<HttpEnv>) {
  // Behind a proxy that terminates TLS, only `Origin` shows that the browser uses HTTPS.
  const isHttps = context.req.header("Origin")?.startsWith("https:") ?? false;
  const secure = isHttps || context.env.connection.identity.isEncrypted;
  return { path: "/ui", httpOnly: true, sameSite: "Strict", secure } as const;
}

function parseLogin(body: string): Credentials {
  const expected = 'A login must be JSON with "username" and "password", or with "token".';
  let fields: Record<string, unknown>;
  try {
    fields = { ...(JSON.parse(body) as object) };
  } catch {
    // The parser's message would quote the password.
    throw new Refusal(400, expected);
  }
  const { username, password, token } = fields;
  if (typeof token === "string") return tokenCredentials(token.trim());
  if (typeof username !== "string" || typeof password !== "string") {
    throw new Refusal(400, expected);
  }
  return passwordCredentials(username, password);
}
