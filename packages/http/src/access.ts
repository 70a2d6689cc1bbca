import type { LogSink } from "@sordini/base";
import type { AuditSink } from "@sordini/model";
import { AclAuthorizer, type Caller, CredentialStore } from "@sordini/broker";
import { ListenerSasl } from "@sordini/listeners/listener-sasl";
import { type AclOperation, clusterResource } from "@sordini/metadata";
import type { ServerSession } from "@sordini/security/sasl";
import { systemTimers } from "@sordini/platform/system";
import type { ServerConfig } from "@sordini/server-config";
import { type HttpAuthentication, httpListenerName } from "@sordini/server-config/http";
import type { HttpRequest } from "./http-server.ts";
import {
  type Credentials,
  type LoginFailure,
  type LoginResult,
  Logins,
  parseAuthorization,
} from "./logins.ts";
import type { ServedNode } from "./served-node.ts";

export interface AccessOptions {
  readonly config: ServerConfig;
  readonly authentication: readonly HttpAuthentication[];
  /** The client listener whose SASL settings apply. Default: the HTTP listener's own settings. */
  readonly inheritedFrom?: string | undefined;
  readonly log: LogSink;
  readonly audit: AuditSink;
}

/** The authenticated sender of a request. */
export interface Identity {
  readonly kind: "accepted";
  readonly principal: string;
  /** Returns false once the login has expired, or its password has been changed or deleted. */
  readonly isStillValid: () => boolean;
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
    const { config, authentication, inheritedFrom, log, audit } = options;
    // The routes check no password before the node has caught up.
    const users = new CredentialStore({ isCaughtUp: true });
    const mechanisms = [
      ...(authentication.includes("basic") ? (["PLAIN"] as const) : []),
      ...(authentication.includes("bearer") ? (["OAUTHBEARER"] as const) : []),
    ];
    if (mechanisms.length === 0) return new Access(options, users, null);
    const enabled = { mechanisms, source: "sordini.http.authentication", inheritedFrom };
    const sasl = await new ListenerSasl(config, log, audit).prepareHttp(enabled, users);
    return new Access(options, users, new Logins(sasl, systemTimers));
  }

  /** The accepted kinds of credentials. */
  get kinds(): readonly HttpAuthentication[] {
    return this.#options.authentication;
  }

  /** The values of the `WWW-Authenticate` headers of a 401 response. */
  get challenges(): string[] {
    return this.kinds.flatMap((kind) => (kind === "certificate" ? [] : [challenges[kind]]));
  }

  /**
   * Identifies a request by its `Authorization` header or its certificate. As with SASL, a login
   * takes precedence over a certificate. The node must have caught up with the metadata.
   */
  async identify(request: HttpRequest, node: ServedNode): Promise<Identity | LoginFailure> {
    const { connection } = request.env;
    const header = request.req.header("Authorization");
    if (header !== undefined && this.#logins !== null) {
      const credentials = parseAuthorization(header);
      if (credentials === null) return { kind: "refused" };
      this.#users.onMetadata(node.metadata.image);
      const result = await this.#logins.logIn(connection, credentials);
      return result.kind === "accepted" ? this.identityOf(result.session, node) : result;
    }
    // The listener requests certificates only if they are accepted as credentials.
    const { certificate } = connection.identity;
    if (certificate === null) return { kind: "refused" };
    return { kind: "accepted", principal: certificate.principal, isStillValid: () => true };
  }

  /** Checks credentials for a login that outlives its connection. The caller owns the session. */
  async verify(address: string, credentials: Credentials, node: ServedNode): Promise<LoginResult> {
    if (this.#logins === null) return { kind: "refused" };
    this.#users.onMetadata(node.metadata.image);
    return this.#logins.verify(address, credentials);
  }

  /** Returns the identity of a session, unless its login has ended. */
  identityOf(session: ServerSession, node: ServedNode): Identity | LoginFailure {
    const currentLogin = () => {
      // The store ends the sessions of the users that have been deleted since its last update.
      this.#users.onMetadata(node.metadata.image);
      return session.login;
    };
    const login = currentLogin();
    if (login === null) return { kind: "refused" };
    const isStillValid = () => currentLogin() !== null;
    return { kind: "accepted", principal: login.principal, isStillValid };
  }

  /** Returns whether the caller has a permission on the cluster. A denial is audited. */
  allows(caller: Caller, operation: AclOperation, node: ServedNode): boolean {
    const { config, audit } = this.#options;
    if (config.acls === undefined) return true;
    const authorizer = new AclAuthorizer({ view: node.metadata, settings: config.acls, audit });
    return authorizer.authorize(caller, { operation, resource: clusterResource, isRequired: true });
  }
}

/** Returns the `Caller` for a request that `principal` has sent. */
export function callerOf(request: HttpRequest, principal: string, clientId = ""): Caller {
  const { address } = request.env.connection;
  return { principal, address, listener: httpListenerName, clientId };
}
