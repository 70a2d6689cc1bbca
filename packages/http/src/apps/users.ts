import { anonymousPrincipal, assert, type LogSink } from "@sordini/base";
import type { AuditSink } from "@sordini/model";
import { systemClock } from "@sordini/platform/system";
import type { ServerConfig } from "@sordini/server-config";
import type { HttpAuthentication, HttpConfig } from "@sordini/server-config/http";
import { Access, callerOf, type Identity } from "../access.ts";
import { anonymousHostCheck, isLoopbackAddress } from "../host-check.ts";
import { admitConnection, type HttpRequest } from "../http-server.ts";
import type { Credentials, LoginFailure } from "../logins.ts";
import type { NodePhase, ServedNode } from "../served-node.ts";
import { type LoginPolicy, loginPolicyOf } from "./login-policy.ts";
import { Refusal } from "./refusal.ts";
import { Sessions } from "./sessions.ts";

export interface UsersOptions {
  readonly config: ServerConfig;
  readonly http: HttpConfig;
  readonly phase: () => NodePhase;
  /** Checks the credentials of `sordini.http.authentication`. Null if that is not set. */
  readonly access: Promise<Access> | null;
  readonly log: LogSink;
  readonly audit: AuditSink;
}

/** How a browser can log in on its connection. */
export interface LoginOptions {
  readonly isAnonymous: boolean;
  readonly kinds: readonly HttpAuthentication[];
  /** Why no login is possible, or null. */
  readonly refusal: string | null;
}

const anonymous: Identity = {
  kind: "accepted",
  principal: anonymousPrincipal,
  isStillValid: () => true,
};

const plaintextRefusal =
  "Passwords and tokens are accepted only over HTTPS or from this machine. Add an https entry to " +
  "sordini.http.listeners, or set sordini.http.allow.plaintext.credentials=true behind a proxy.";

const remoteRefusal =
  "This node's client listeners accept only connections from its own machine, so HTTP does too. " +
  "Bind one of `listeners` to another interface, or set sordini.http.authentication.";

const controllerRefusal =
  "This controller's metrics require a login, because the cluster has users or ACLs, or the " +
  "controller's listener is not open to all. " +
  "Set sordini.http.authentication to certificate, basic or bearer.";

/** Decides who is using the console, the registry or the metrics. Its methods throw Refusal. */
export class Users {
  readonly #options: UsersOptions;
  readonly #policy: LoginPolicy;
  readonly #checkAnonymousHost: (request: HttpRequest) => string | null;
  readonly #sessions = new Sessions(systemClock);
  #inheritedAccess: Promise<Access> | null = null;

  constructor(options: UsersOptions) {
    this.#options = options;
    this.#policy = loginPolicyOf(options.config, options.http);
    this.#checkAnonymousHost = anonymousHostCheck(options.config, options.http);
  }

  /** Returns the node, once it is running and knows the users and the ACLs. */
  runningNode(): ServedNode {
    const phase = this.#options.phase();
    if (phase.kind === "running" && phase.node.metadata.isCaughtUp) return phase.node;
    throw new Refusal(503, "The node is starting or shutting down; retry.");
  }

  /**
   * Identifies a request by its session, its `Authorization` header or its certificate.
   *
   * @param secret The secret of the console's session, if the request has one.
   * @returns Null if the request has no valid credentials.
   */
  async identify(request: HttpRequest, secret?: string): Promise<Identity | null> {
    const node = this.runningNode();
    if (this.#policy.kind === "anonymous") {
      if (this.#policy.isLoopbackOnly && !isLocal(request)) throw new Refusal(403, remoteRefusal);
      const problem = this.#checkAnonymousHost(request);
      if (problem !== null) throw new Refusal(421, problem);
      return anonymous;
    }
    if (this.#policy.kind === "closed") return null;
    const access = await this.#access();
    const session = secret === undefined ? null : this.#identifySession(secret, access, node);
    if (session !== null) return session;
    if (request.req.header("Authorization") !== undefined) this.#requirePrivateConnection(request);
    const identity = accepted(await access.identify(request, node));
    return identity && this.#whileRunning(identity, node, () => true);
  }

  /** Returns whether a secret belongs to an open session. */
  hasSession(secret: string): boolean {
    return this.#sessions.use(secret) !== null;
  }

  /** Where logins are required, refuses a scrape unless its sender may describe the cluster. */
  async checkScraper(request: HttpRequest, node: ServedNode): Promise<void> {
    const { config } = this.#options;
    if (config.boolean("sordini.http.allow.anonymous.metrics")) return;
    if (this.#policy.kind === "anonymous") {
      if (config.isBroker) return;
      // A controller's metrics name topics too, but it cannot see the brokers' listeners. It serves
      // them only to a caller that could read the metadata from its listener by posing as a broker.
      const isOutOfReach = this.#policy.isLoopbackOnly && !isLocal(request);
      const isClosed = config.acls !== undefined || node.hasStrictListener === true || isOutOfReach;
      if (isClosed || this.runningNode().metadata.image.scram.users.size > 0) {
        throw new Refusal(403, controllerRefusal);
      }
      return;
    }
    const identity = await this.identify(request);
    if (identity === null) throw await this.unauthenticated(request);
    admitConnection(request);
    const { principal } = identity;
    if ((await this.#access()).allows(callerOf(request, principal), "describe", node)) return;
    throw new Refusal(403, `${principal} lacks the describe permission on the cluster.`);
  }

  /** Returns the error for a request without valid credentials. */
  async unauthenticated(request: HttpRequest): Promise<Refusal> {
    const { kinds, refusal } = await this.loginOptions(request);
    // A challenge would make the client send its password over the network.
    if (refusal !== null) return new Refusal(403, refusal);
    const expected = kinds.join(" or ");
    const message = `The credentials are missing or invalid; use ${expected} authentication.`;
    return new Refusal(401, message, (await this.#access()).challenges);
  }

  async loginOptions(request: HttpRequest): Promise<LoginOptions> {
    const policy = this.#policy;
    if (policy.kind === "anonymous") return { isAnonymous: true, kinds: [], refusal: null };
    if (policy.kind === "closed") return { isAnonymous: false, kinds: [], refusal: policy.reason };
    if (!this.#isPrivate(request)) {
      return { isAnonymous: false, kinds: [], refusal: plaintextRefusal };
    }
    return { isAnonymous: false, kinds: (await this.#access()).kinds, refusal: null };
  }

  /** Opens a session, and returns its secret. Returns null if the credentials are invalid. */
  async logIn(request: HttpRequest, credentials: Credentials): Promise<string | null> {
    const node = this.runningNode();
    const { isAnonymous, refusal } = await this.loginOptions(request);
    if (isAnonymous) throw new Refusal(400, "This cluster needs no login.");
    if (refusal !== null) throw new Refusal(403, refusal);
    const access = await this.#access();
    const result = accepted(await access.verify(request.env.connection.address, credentials, node));
    if (result === null) return null;
    const { session } = result;
    if (session.login !== null) return this.#sessions.open(session.login.principal, session);
    session.closed();
    return null;
  }

  logOut(secret: string): void {
    this.#sessions.end(secret);
  }

  close(): void {
    this.#sessions.close();
  }

  #identifySession(secret: string, access: Access, node: ServedNode): Identity | null {
    const session = this.#sessions.use(secret);
    const identity = session && accepted(access.identityOf(session.sasl, node));
    if (identity === null) return null;
    return this.#whileRunning(identity, node, () => this.#sessions.use(secret) !== null);
  }

  /** A node that has stopped no longer learns about deleted users, so its logins end with it. */
  #whileRunning(identity: Identity, node: ServedNode, isOpen: () => boolean): Identity {
    const isStillValid = (): boolean => {
      const phase = this.#options.phase();
      if (phase.kind !== "running" || phase.node !== node) return false;
      return isOpen() && identity.isStillValid();
    };
    return { ...identity, isStillValid };
  }

  #access(): Promise<Access> {
    const { config, access, log, audit } = this.#options;
    const policy = this.#policy;
    if (policy.kind !== "inherited") {
      assert(access !== null, "only a policy with credentials checks them");
      return access;
    }
    const { authentication, listener: inheritedFrom } = policy;
    this.#inheritedAccess ??= Access.create({ config, authentication, inheritedFrom, log, audit })
      // The next request tries again, because the keys for tokens may have been unreachable.
      .catch((error: unknown) => {
        this.#inheritedAccess = null;
        throw error;
      });
    return this.#inheritedAccess;
  }

  #requirePrivateConnection(request: HttpRequest): void {
    if (!this.#isPrivate(request)) throw new Refusal(403, plaintextRefusal);
  }

  /** Returns whether the connection may carry passwords and tokens. */
  #isPrivate(request: HttpRequest): boolean {
    if (request.env.connection.identity.isEncrypted || isLocal(request)) return true;
    return this.#options.config.boolean("sordini.http.allow.plaintext.credentials");
  }
}

function isLocal({ env }: HttpRequest): boolean {
  return isLoopbackAddress(env.incoming.socket.remoteAddress);
}

/** Returns null for invalid credentials, and throws if they could not be checked. */
function accepted<T extends { readonly kind: "accepted" }>(result: T | LoginFailure): T | null {
  if (result.kind === "busy") throw new Refusal(429, "Too many logins are waiting; retry.");
  return result.kind === "refused" ? null : result;
}
