import { type LogSink, RateLimitedLogger, rejectionLogIntervalMs } from "@sordini/base";
import type { AuditSink } from "@sordini/model";
import type { PeerCheck } from "@sordini/peers";
import { checkCallingNode, type NodePolicy, principalOf } from "@sordini/security";
import { systemClock } from "@sordini/platform/system";

/** Where refused calls are reported. */
export interface RefusalSinks {
  readonly log: LogSink;
  readonly audit: AuditSink;
}

type ReportRefusal = (
  call: Parameters<PeerCheck>[0],
  refusal: { readonly rule: string; readonly reason: string },
) => void;

/** Returns the check of one listener. It logs and audits each call that it refuses. */
export function createPeerCheck(
  listener: string,
  policy: NodePolicy,
  sinks: RefusalSinks,
): PeerCheck {
  const report = createRefusalReporter(listener, sinks);
  return (call) => {
    const { identity, declared } = call;
    const reason = checkCallingNode(call, declared, policy);
    if (reason === null) return null;
    const list = policy.hasClusterAction ? "super.users" : "sordini.node.principals";
    const rule = identity.certificate?.node ? "node certificate" : list;
    report(call, { rule, reason });
    return reason;
  };
}

/** Returns a function that audits a refused call between nodes, and logs it at a limited rate. */
export function createRefusalReporter(
  listener: string,
  { log, audit }: RefusalSinks,
): ReportRefusal {
  const now = (): number => systemClock.monotonicMs();
  const refusals = new RateLimitedLogger({ log, now, pauseMs: rejectionLogIntervalMs });
  return ({ identity, address, method }, { rule, reason }) => {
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
      rule,
      detail: `${method.path}: ${reason}`,
    });
  };
}
