import { isMuchSlower, type Millis, type NodeId, quoted, slowMsMin } from "@sordini/base";
import type { LinkLatency, ProgressReport } from "@sordini/metadata";

// A broker's sustained latency is compared with the peak latency of the others. When all of them
// slow down, their peaks rise about 2 s before any latency is sustained, so none stands out (I75).

/** A round trip between two regions can take longer than `slowMsMin`. */
const slowLinkMsMin = 2 * slowMsMin;
/** A latency above this counts as a fault even if the other replicas are as slow. */
const sharedLoadMsMax = 5_000;

export interface ClusterProgress {
  /** The recent reports of live brokers. */
  readonly reports: ReadonlyMap<NodeId, ProgressReport>;
  readonly isDegraded: (brokerId: NodeId) => boolean;
  /** Returns the live brokers whose disks have a comparable load. */
  readonly peersOf: (brokerId: NodeId) => readonly NodeId[];
  /** Returns the distinct sets of other brokers with which a broker shares a partition. */
  readonly replicaSetsOf: (brokerId: NodeId) => readonly (readonly NodeId[])[];
}

interface Link extends LinkLatency {
  readonly from: NodeId;
}

/** Returns the brokers whose disk or links are much slower than the others', with the reasons. */
export function findSlowBrokers(cluster: ClusterProgress): Map<NodeId, string> {
  const { reports, peersOf, replicaSetsOf, isDegraded } = cluster;
  const slow = new Map<NodeId, string>();
  for (const [brokerId, { disk }] of reports) {
    if (disk.sustainedMs < slowMsMin) continue;
    const healthy = peersOf(brokerId).filter((id) => !isDegraded(id));
    const peers = healthy.length > 0 ? healthy : peersOf(brokerId);
    // A peer whose heartbeats are late may be overloaded, so it does not count as fast.
    const peersMs = peers.map((id) => reports.get(id)?.disk.peakMs ?? Number.POSITIVE_INFINITY);
    const sharesLoad = isSharedLoad(
      disk.sustainedMs,
      replicaSetsOf(brokerId).map((ids) => ids.map((id) => reports.get(id)?.disk.peakMs ?? 0)),
    );
    if (!isMuchSlower(disk.sustainedMs, peersMs) || sharesLoad) continue;
    const fastest = `another broker needed ${Math.min(...peersMs)} ms`;
    slow.set(brokerId, `its disk took ${disk.peakMs} ms or more to sync, while ${fastest}`);
  }
  // If most brokers had to be avoided, the fault would be in the network as a whole.
  while (2 * (slow.size + 1) <= reports.size) {
    const remaining = new Set([...reports.keys()].filter((id) => !slow.has(id)));
    const found = findSlowEnd(cluster, remaining);
    if (found === null) break;
    slow.set(found.brokerId, found.reason);
  }
  return slow;
}

/**
 * Returns true if the other replicas of some partition are all about as slow. A busy partition
 * slows down only its own brokers, which would otherwise all stand out in a large cluster.
 */
function isSharedLoad(ownMs: Millis, replicaSetsMs: readonly (readonly Millis[])[]): boolean {
  if (ownMs > sharedLoadMsMax) return false;
  return replicaSetsMs.some((set) => set.length > 0 && !isMuchSlower(ownMs, [Math.min(...set)]));
}

/** Finds the broker that best explains the slow links among `brokers`, if its links stand out. */
function findSlowEnd(cluster: ClusterProgress, brokers: ReadonlySet<NodeId>) {
  const { reports, replicaSetsOf, isDegraded } = cluster;
  const links = [...brokers]
    .flatMap((from) => reports.get(from)?.slowLinks.map((link) => ({ ...link, from })) ?? [])
    .filter((link) => brokers.has(link.brokerId));
  const brokerId = chooseEnd(links, isDegraded);
  if (brokerId === undefined) return null;
  const isOwn = (link: Link) => link.from === brokerId || link.brokerId === brokerId;
  const worst = links.filter(isOwn).reduce((a, b) => (b.sustainedMs > a.sustainedMs ? b : a));
  const otherLinks = links.filter((link) => !isOwn(link));
  if (!isMuchSlower(worst.sustainedMs, peaksOf(otherLinks, brokers.size - 1))) return null;
  const peaksWithin = (ids: readonly NodeId[]) => {
    const within = otherLinks.filter(
      (link) => ids.includes(link.from) && ids.includes(link.brokerId),
    );
    return ids.length < 2 ? [] : peaksOf(within, ids.length);
  };
  if (isSharedLoad(worst.sustainedMs, replicaSetsOf(brokerId).map(peaksWithin))) return null;
  const target = `listener ${quoted(worst.listener)} of broker ${worst.brokerId}`;
  const reason = `broker ${worst.from} got no response from ${target} for ${worst.peakMs} ms`;
  return { brokerId, reason };
}

/**
 * Avoiding either end of a link avoids the link. The broker with the most slow links is chosen,
 * then one that is degraded already, and then the one whose listener is not reached.
 */
function chooseEnd(links: readonly Link[], isDegraded: ClusterProgress["isDegraded"]) {
  const sustained = links.filter(({ sustainedMs }) => sustainedMs >= slowLinkMsMin);
  const ends = new Set(sustained.flatMap(({ from, brokerId }) => [from, brokerId]));
  const slow = links.filter(({ peakMs }) => peakMs >= slowLinkMsMin);
  const byTarget = Map.groupBy(slow, ({ brokerId }) => brokerId);
  const bySource = Map.groupBy(slow, ({ from }) => from);
  const inbound = (id: NodeId) => byTarget.get(id)?.length ?? 0;
  const total = (id: NodeId) => inbound(id) + (bySource.get(id)?.length ?? 0);
  return [...ends].sort(
    (a, b) =>
      total(b) - total(a) ||
      Number(isDegraded(b)) - Number(isDegraded(a)) ||
      inbound(b) - inbound(a) ||
      b - a,
  )[0];
}

/** Returns the peaks of all links among this many brokers, of which only `slow` were reported. */
function peaksOf(slow: readonly Link[], brokerCount: number): Millis[] {
  // Without another link for comparison, a fixed latency serves as the baseline.
  if (brokerCount < 2) return [slowLinkMsMin];
  return Array.from({ length: brokerCount * (brokerCount - 1) }, (_, i) => slow[i]?.peakMs ?? 0);
}
