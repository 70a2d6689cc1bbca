import {
  type AuditSink,
  type LogSink,
  RateLimitedLogger,
  rejectionLogIntervalMs,
} from "@sordini/base";
import type { PeerCheck } from "@sordini/grpc-listener";
import { checkCallingNode, type NodePolicy, principalOf } from "@sordini/security";
import { systemClock } from "../ports/time.ts";

/** Returns the check of one secure listener. It logs and audits each call that it refuses. */
export function createPeerCheck(
  listener: string,
  policy: NodePolicy,
  { log, audit }: { readonly log: LogSink; readonly audit: AuditSink },
): PeerCheck {
  const now = (): number => systemClock.monotonicMs();
  const refusals = new RateLimitedLogger({ log, now, pauseMs: rejectionLogIntervalMs });
  return ({ identity, address, method, claim }) => {
    const reason = checkCallingNode(identity, claim, policy);
    if (reason === null) return null;
    const principal = principalOf(identity);
    refusals.report(method.path, {
      logMessage: "Refused a call that only a node may make",
      fields: { listener, address, principal, method: method.path, reason },
    });
    audit.record({
      type: "authorization",
      result: "denied",
      principal,
      address,
      listener,
      operation: "clusterAction",
      resource: "cluster:kafka-cluster",
      rule: identity.certificate?.node ? "node certificate" : "sordini.node.principals",
      detail: `${method.path}: ${reason}`,
    });
    return reason;
  };
}
