import type { Clock, ControllerAddress, NodeId, Uuid } from "@sordini/base";
import { internalTimeoutMs } from "../limits.ts";
import type { Peers } from "../ports/ports.ts";

interface Reporter {
  readonly config: { readonly nodeId: NodeId; readonly incarnationId: Uuid };
  readonly peers: Peers;
  readonly clock: Clock;
}

const reportIntervalMsMin = 200;

/**
 * Returns a callback for each step of log recovery. It tells the controllers that this broker is
 * about to register, so that elections wait for its logs (docs/design/replication.md#elections). It
 * uses no timer, because the reports must stop if the disk hangs.
 */
export function createRecoveryReporter(
  { config, peers, clock }: Reporter,
  voters: readonly ControllerAddress[],
): () => void {
  const { nodeId: brokerId, incarnationId } = config;
  const report = { brokerId, brokerEpoch: -1, incarnationId, partitions: [] };
  let reportedAtMs = clock.monotonicMs();
  return () => {
    const now = clock.monotonicMs();
    if (now - reportedAtMs < reportIntervalMsMin) return;
    reportedAtMs = now;
    // The active controller is not known yet. The others refuse the report, which is expected.
    for (const voter of voters) void peers.reportLogs(voter, report, internalTimeoutMs);
  };
}
