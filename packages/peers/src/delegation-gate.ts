import type { IncomingHttpHeaders } from "node:http2";
import { status } from "@grpc/grpc-js";
import {
  type Delegation,
  decodeDelegation,
  delegationHeader,
  delegationTokenHeader,
} from "./rpc/index.ts";
import type { Rejection } from "./connections/stream-guard.ts";
import type { CallingConnection } from "./gate.ts";
import type { RegisteredMethod } from "./methods.ts";
import type { NodeCall, PeerCheck } from "./declared-nodes.ts";

/** Returns null if `token` is this broker's secret for delegation, and otherwise the reason. */
export type TokenCheck = (token: string, call: NodeCall) => string | null;

export interface DelegationChecks {
  /** Null on a PLAINTEXT listener without enforced ACLs. */
  readonly checkPeer: PeerCheck | null;
  /** Null unless this is the inter-broker listener. */
  readonly checkToken: TokenCheck | null;
}

/** At most one of the fields is set. Both are absent for an ordinary call. */
export interface DelegationDecision {
  readonly delegation?: Delegation;
  readonly rejection?: Rejection;
}

/**
 * Decides whether a call runs on behalf of a user (docs/design/requests.md#http). The caller must
 * be a broker and know this broker's token. Any other call that names a user is refused, because
 * ignoring the name would run it with the rights of its connection.
 */
export function checkDelegation(
  call: { readonly method: RegisteredMethod | undefined; readonly headers: IncomingHttpHeaders },
  { identity, address }: CallingConnection,
  { checkPeer, checkToken }: DelegationChecks,
): DelegationDecision {
  const { method, headers } = call;
  const { [delegationHeader]: user, [delegationTokenHeader]: token } = headers;
  if (method?.audience !== "delegates" || checkToken === null) {
    if (user === undefined && token === undefined) return {};
    return denied("This method of this listener cannot be called on behalf of a user");
  }
  const declared = { role: "broker", nodeId: null } as const;
  const nodeCall = { identity, address, method: method.definition, declared };
  const refusal = checkPeer?.(nodeCall) ?? checkToken(String(token ?? ""), nodeCall);
  if (refusal !== null) return denied(refusal);
  const delegation = decodeDelegation(String(user ?? ""));
  if (delegation === null) return denied(`The ${delegationHeader} header is missing or malformed`);
  return { delegation };
}

function denied(details: string): DelegationDecision {
  return { rejection: { code: status.PERMISSION_DENIED, details } };
}
