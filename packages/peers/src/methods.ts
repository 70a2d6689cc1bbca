import {
  authenticationService,
  controllerService,
  healthService,
  type Method,
  messageBytesMax,
  raftService,
  relayedBytesMax,
  relayService,
  peerStreamService,
} from "./rpc/index.ts";
import { controlMessageBytesMax, forwardedBytesMax, publicMessageBytesMax } from "./limits.ts";

/**
 * Who may call a method. "anyone" includes connections that have not logged in. "clients" may
 * only identify the node. "delegates" are brokers that call on behalf of a user.
 */
export type Audience = "anyone" | "clients" | "peers" | "delegates";

/** What the server knows about a method before it reads a call's messages. */
export interface RegisteredMethod {
  readonly definition: Method;
  readonly audience: Audience;
  /** The size limit for a request message. */
  readonly messageBytesMax: number;
  /** Whether a call counts against its connection's `responsesInFlightMax`. */
  readonly isLimited: boolean;
}

/** Describes a method that is being added to a server for `audience`. */
export function registrationOf(method: Method, audience: Audience): RegisteredMethod {
  const isUnary = !method.requestStream && !method.responseStream;
  // A peer's own requests must not wait behind the commands that it forwards for clients.
  const isLimited = isUnary && audience === "clients";
  if (publicMethods.has(method)) {
    return {
      definition: method,
      audience: "anyone",
      messageBytesMax: publicMessageBytesMax,
      isLimited,
    };
  }
  const limit = messageLimits.get(method) ?? controlMessageBytesMax;
  return { definition: method, audience, messageBytesMax: limit, isLimited };
}

/** The only methods that need no login. Load balancers and orchestrators have no credentials. */
const publicMethods = new Set<Method>([
  authenticationService.authenticate,
  healthService.check,
  healthService.watch,
]);

/** The size limits for requests. All other methods have `controlMessageBytesMax`. */
const messageLimits = new Map<Method, number>([
  [controllerService.forward, forwardedBytesMax],
  [peerStreamService.exchange, messageBytesMax],
  [relayService.relay, 2 * relayedBytesMax],
  [raftService.deliver, messageBytesMax],
]);
