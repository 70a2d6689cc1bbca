import { useLayoutEffect } from "preact/hooks";
import { isSordini } from "../client/features.ts";
import { refreshAll, useQuery } from "../client/hooks.ts";
import { lostQuorum } from "../client/liveness.ts";

/** A broker, and then this page, take up to about this long to notice that the quorum is lost. */
const noticeMs = 10_000;

/** Keeps `lostQuorum` current. Kafka's brokers do not tell whether they have a controller. */
export function useQuorumWatch(): void {
  const { data } = useQuery("shell.hasController", isSordini() ? {} : null, { refreshMs: 2000 });
  const isLost = data === false;
  // This query is separate, because it waits for the brokers that are frozen.
  const brokers = useQuery("cluster.describe", isLost ? {} : null).data?.brokers ?? [];
  const down = brokers.filter(({ isUp }) => !isUp).map(({ nodeId }) => nodeId);
  useLayoutEffect(() => {
    const earlier = lostQuorum.peek();
    const atMs = earlier?.atMs ?? Date.now() - noticeMs;
    lostQuorum.value = isLost ? { atMs, cause: describeLoss(down) } : null;
    // Earlier results and errors do not reflect the change.
    if ((earlier !== null) !== isLost) refreshAll();
  }, [isLost, down.join()]);
}

function describeLoss(down: readonly number[]): string {
  const problem = "The cluster has no active controller";
  if (down.length === 0) return `${problem}, so its quorum may be lost.`;
  const nodeIds = new Intl.ListFormat("en-US").format(down.map(String));
  const subject = down.length === 1 ? `broker ${nodeIds} is` : `brokers ${nodeIds} are`;
  return `${problem}, and ${subject} down.`;
}
