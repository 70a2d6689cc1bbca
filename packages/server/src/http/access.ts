import type { AuditSink, LogSink } from "@sordini/base";
import { AclAuthorizer, type Caller, CredentialStore } from "@sordini/broker";
import { type AclOperation, clusterResource } from "@sordini/metadata";
import type { Context } from "hono";
import { type HttpAuthentication, httpListenerName } from "../config/http.ts";
import type { ServerConfig } from "../config/server-config.ts";
import { ListenerSasl } from "../connections/listener-sasl.ts";
import { systemTimers } from "../ports/time.ts";
import type { HttpEnv } from "./http-server.ts";
import { type LoginResult, Logins, parseAuthorization } from "./logins.ts";
import type { ServedNode } from "./served-node.ts";

export interface AccessOptions {
  readonly config: ServerConfig;
  readonly authentication: readonly HttpAuthentication[];
  readonly log: LogSink;
  readonly audit: AuditSink;
}

const challenges = {
  basic: 'Basic realm="sordini", charset="UTF-8"',
  bearer: 'Bearer realm="sordini"',
};

/**
 * Decides who sent a request, and what that caller may do. It reads the users and the ACLs from the
 * node's own metadata, so the same credentials work on brokers and on controller-only nodes.
 */
export class Access {
  readonly #options: AccessOptions;
  readonly #users: CredentialStore;
  /** Null if only certificates are accepted. */
  readonly #logins: Logins | null;

  private constructor(options: AccessOptions, users: CredentialStore, logins: Logins | null) {
    this.#options = options;
    this.#users = users;
    this.#logins = logins;
  }

  /** Throws ServerError if the SASL settings are invalid. */
  static async create(options: AccessOptions): Promise<Access> {
    const { config, authentication, log, audit } = options;
    // `authenticate` checks no password before the node has caught up.
    const users = new CredentialStore({ isCaughtUp: true });
    const mechanisms = [
      ...(authentication.includes("basic") ? (["PLAIN"] as const) : []),
      ...(authentication.includes("bearer") ? (["OAUTHBEARER"] as const) : []),
    ];
    if (mechanisms.length === 0) return new Access(options, users, null);
    const sasl = await new ListenerSasl(config, log, audit).prepareHttp(mechanisms, users);
    return new Access(options, users, new Logins(sasl, systemTimers));
  }

  /** Returns the caller, or the response that refuses the request. */
  async authenticate(context: Context<HttpEnv>, node: ServedNode): Promise<Caller | Response> {
    if (!node.metadata.isCaughtUp) {
      return context.text("The node has not loaded the users and the ACLs yet; retry\n", 503);
    }
    this.#users.onMetadata(node.metadata.image);
    const result = await this.#identify(context);
    switch (result.kind) {
      case "accepted": {
        const { address } = context.env.connection;
        return { principal: result.principal, address, listener: httpListenerName, clientId: "" };
      }
      case "busy":
        return context.text("Too many logins are waiting; retry\n", 429, { "Retry-After": "1" });
      case "refused":
        return this.#challenge(context);
    }
  }

  /** Returns whether the caller has a permission on the cluster. A denial is audited. */
  allows(caller: Caller, operation: AclOperation, node: ServedNode): boolean {
    const { config, audit } = this.#options;
    if (config.acls === undefined) return true;
    const authorizer = new AclAuthorizer({ view: node.metadata, settings: config.acls, audit });
    return authorizer.authorize(caller, { operation, resource: clusterResource, isRequired: true });
  }

  /** As with SASL, a login takes precedence over a certificate. */
  #identify(context: Context<HttpEnv>): LoginResult | Promise<LoginResult> {
    const { connection } = context.env;
    const header = context.req.header("Authorization");
    if (header !== undefined && this.#logins !== null) {
      const credentials = parseAuthorization(header);
      if (credentials === null) return { kind: "refused" };
      return this.#logins.logIn(connection, credentials);
    }
    // The listener requests certificates only if they are accepted as credentials.
    const { certificate } = connection.identity;
    if (certificate === null) return { kind: "refused" };
    return { kind: "accepted", principal: certificate.principal };
  }

  #challenge(context: Context<HttpEnv>): Response {
    const { authentication } = this.#options;
    for (const kind of authentication) {
      if (kind === "certificate") continue;
      context.header("WWW-Authenticate", challenges[kind], { append: true });
    }
    const kinds = authentication.join(" or ");
    return context.text(`The credentials are missing or invalid; use ${kinds}\n`, 401);
  }
}
