import { status } from "@grpc/grpc-js";
import { type ConnectionIdentity, principalOf } from "@sordini/security";
import type { Rejection } from "./connections/stream-guard.ts";
import type { RegisteredMethod } from "./methods.ts";
import { initialDeclarationOf, type PeerCheck } from "./declared-nodes.ts";

/** The facts about a connection that decide whether it may start a call. */
export interface CallingConnection {
  readonly identity: ConnectionIdentity;
  readonly address: string;
}

/**
 * Decides from the headers of a call whether it may start. Returns null if so. Every call passes
 * here before its messages are read, so a refused call has not been executed.
 *
 * `method` is the registration that the call's path selects, or undefined if there is none. The
 * decision never depends on the text of the path, which a client could spell in another way.
 */
export function checkCall(
  method: RegisteredMethod | undefined,
  { identity, address }: CallingConnection,
  checkPeer: PeerCheck | null,
): Rejection | null {
  if (principalOf(identity) === null) return method?.audience === "anyone" ? null : loginRequired;
  if (method === undefined) return unknownMethod;
  if (method.audience !== "peers" || checkPeer === null) return null;
  const { definition } = method;
  const refusal = checkPeer({
    identity,
    address,
    method: definition,
    declared: initialDeclarationOf(definition),
  });
  return refusal === null ? null : { code: status.PERMISSION_DENIED, details: refusal };
}

const loginRequired: Rejection = {
  code: status.UNAUTHENTICATED,
  details: "This listener requires a SASL login for every call except a health check",
};

const unknownMethod: Rejection = {
  code: status.UNIMPLEMENTED,
  details: "This listener does not implement the method",
};
