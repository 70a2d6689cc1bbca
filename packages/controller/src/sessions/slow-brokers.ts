import {
  isMuchSlower,
  type Millis,
  type NodeId,
  progressWindowMs,
  slowFactor,
  slowMsMin,
} from "@sordini/base";
import type { LinkLatency, ProgressReport } from "@sordini/metadata";

// These functions decide from the latest reports which brokers are degraded
// (docs/design/replication.md#slow-brokers).
//
// A broker is degraded if its sustained latency is far above the others' peaks. When all brokers
// slow down, their peaks rise about 2 s before any latency is sustained, so none stands out (I75).
// It recovers by the opposite comparison, of its peak with their sustained latency. One spike or
// one fast operation therefore changes nothing.

/** A round trip between two regions can take longer than `slowMsMin`. */
const slowLinkMsMin = 2 * slowMsMin;
/** A shorter wait for one sync can be the delay of a busy event loop. */
const slowSyncMsMin = 50;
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

/** A disk or link that is much slower than the others. */
export interface Symptom {
  /** A clause that completes "The broker was degraded because". */
  readonly reason: string;
  readonly peakMs: Millis;
  /** Whether a leader reports that its commits have waited for this disk or link. */
  readonly delaysCommits: boolean;
}

/**
 * Returns the brokers to degrade: those with a symptom for which commits wait. A disk or link that
 * has not responded for a whole window needs no report from a leader, because it can hold up writes
 * before any leader sees them. For example, a hung disk cannot create the log of a new partition.
 */
export function findSlowBrokers(cluster: ClusterProgress): Map<NodeId, Symptom> {
  const { reports } = cluster;
  const slow = new Map<NodeId, Symptom>();
  for (const [brokerId, report] of reports) {
    const symptom = findDiskSymptom(cluster, brokerId, report);
    if (symptom !== null) slow.set(brokerId, symptom);
  }
  // If most brokers had to be avoided, the fault would be in the network as a whole.
  while (2 * (slow.size + 1) <= reports.size) {
    const remaining = new Set([...reports.keys()].filter((id) => !slow.has(id)));
    const found = findSlowEnd(cluster, remaining);
    if (found === null) break;
    slow.set(found.brokerId, found.symptom);
  }
  return new Map([...slow].filter(([, symptom]) => isHarmful(symptom)));
}

/** Returns true if neither the disk nor a link of a degraded broker has stood out for a window. */
export function keepsPace(cluster: ClusterProgress, brokerId: NodeId): boolean {
  const { reports, isDegraded } = cluster;
  const own = reports.get(brokerId);
  if (own === undefined) return false;
  const peers = comparablePeersOf(cluster, brokerId);
  const disksMs = peers.map((id) => reports.get(id)?.disk.sustainedMs ?? 0);
  if (isMuchSlower(own.disk.peakMs, disksMs)) return false;
  // A link to another degraded broker is avoided anyway.
  const brokers = new Set([...reports.keys()].filter((id) => id === brokerId || !isDegraded(id)));
  const links = linksAmong(cluster, brokers);
  const others = links.filter((link) => !hasEnd(link, brokerId)).map((link) => link.sustainedMs);
  const othersMs = withFastLinks(others, brokers.size - 1);
  return links
    .filter((link) => hasEnd(link, brokerId))
    .every(({ peakMs }) => peakMs < slowLinkMsMin || !isMuchSlower(peakMs, othersMs));
}

function isHarmful({ delaysCommits, peakMs }: Symptom): boolean {
  return delaysCommits || peakMs >= progressWindowMs;
}

function findDiskSymptom(
  cluster: ClusterProgress,
  brokerId: NodeId,
  { disk, sync, stallMs }: ProgressReport,
): Symptom | null {
  if (disk.sustainedMs < slowMsMin || isDueToStalls(sync.sustainedMs, stallMs)) return null;
  const { reports, replicaSetsOf } = cluster;
  // A peer whose heartbeats are late may be overloaded, so it does not count as fast.
  const peers = comparablePeersOf(cluster, brokerId);
  const peersMs = peers.map((id) => reports.get(id)?.disk.peakMs ?? Number.POSITIVE_INFINITY);
  const sharesLoad = isSharedLoad(
    disk.sustainedMs,
    replicaSetsOf(brokerId).map((ids) => ids.map((id) => reports.get(id)?.disk.peakMs ?? 0)),
  );
  if (!isMuchSlower(disk.sustainedMs, peersMs) || sharesLoad) return null;
  // A long commit may only have more to do. If it waits for 1,000 syncs of 2 ms, the producers
  // stop, and the peers look fast because they are idle. Single syncs show whether disks differ.
  const syncsMs = peers.map((id) => reports.get(id)?.sync.peakMs ?? Number.POSITIVE_INFINITY);
  if (!isMuchSlower(sync.sustainedMs, syncsMs, slowSyncMsMin)) return null;
  const fastest = `another broker needed ${Math.min(...syncsMs)} ms`;
  return {
    reason: `its disk took ${sync.peakMs} ms or more to sync, while ${fastest}`,
    peakMs: disk.peakMs,
    delaysCommits: isWaitedFor(cluster, brokerId),
  };
}

/**
 * Returns true if a busy event loop explains the latency. A sync or a probe needs a few ticks, so
 * with ticks of 700 ms it takes seconds on any disk or link. The comparison with other brokers does
 * not reveal that: they wait for the busiest one, and look fast because they are idle. Degrading it
 * would only move its load to them. A hung disk or link soon outlasts any number of ticks.
 */
function isDueToStalls(latencyMs: Millis, stallMs: Millis): boolean {
  return latencyMs < slowFactor * stallMs;
}

function comparablePeersOf({ peersOf, isDegraded }: ClusterProgress, brokerId: NodeId) {
  const healthy = peersOf(brokerId).filter((id) => !isDegraded(id));
  return healthy.length > 0 ? healthy : peersOf(brokerId);
}

function isWaitedFor({ reports }: ClusterProgress, brokerId: NodeId): boolean {
  return [...reports.values()].some(({ waitedFor }) => waitedFor.includes(brokerId));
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
  const { reports, replicaSetsOf } = cluster;
  const stallOf = (id: NodeId) => reports.get(id)?.stallMs ?? 0;
  const links = linksAmong(cluster, brokers).map((link) => {
    const stallMs = stallOf(link.from) + stallOf(link.brokerId);
    return isDueToStalls(link.sustainedMs, stallMs) ? { ...link, sustainedMs: 0 } : link;
  });
  const brokerId = chooseEnd(cluster, links);
  if (brokerId === undefined) return null;
  const ownLinks = links.filter((link) => hasEnd(link, brokerId));
  const worst = ownLinks.reduce((a, b) => (b.sustainedMs > a.sustainedMs ? b : a));
  const otherLinks = links.filter((link) => !hasEnd(link, brokerId));
  if (!isMuchSlower(worst.sustainedMs, peaksOf(otherLinks, brokers.size - 1))) return null;
  const peaksWithin = (ids: readonly NodeId[]) => {
    const within = otherLinks.filter(
      (link) => ids.includes(link.from) && ids.includes(link.brokerId),
    );
    return ids.length < 2 ? [] : peaksOf(within, ids.length);
  };
  if (isSharedLoad(worst.sustainedMs, replicaSetsOf(brokerId).map(peaksWithin))) return null;
  const { from, peakMs } = worst;
  const reason = `broker ${from} got no response from broker ${worst.brokerId} for ${peakMs} ms`;
  // A follower connects to its leader, so the target of the link is the leader that would wait.
  const delaysCommits = ownLinks.some(
    (link) =>
      link.sustainedMs >= slowLinkMsMin &&
      reports.get(link.brokerId)?.waitedFor.includes(link.from),
  );
  return { brokerId, symptom: { reason, peakMs, delaysCommits } };
}

function linksAmong({ reports }: ClusterProgress, brokers: ReadonlySet<NodeId>): Link[] {
  return [...brokers]
    .flatMap((from) => reports.get(from)?.slowLinks.map((link) => ({ ...link, from })) ?? [])
    .filter((link) => brokers.has(link.brokerId));
}

function hasEnd(link: Link, brokerId: NodeId): boolean {
  return link.from === brokerId || link.brokerId === brokerId;
}

/**
 * Avoiding either end of a link avoids the link. The broker with the most slow links is chosen,
 * then one that is degraded already, then the one whose listener is not reached, and then the one
 * for which commits wait.
 */
function chooseEnd(cluster: ClusterProgress, links: readonly Link[]) {
  const { isDegraded } = cluster;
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
      Number(isWaitedFor(cluster, b)) - Number(isWaitedFor(cluster, a)) ||
      b - a,
  )[0];
}

function peaksOf(slow: readonly Link[], brokerCount: number): Millis[] {
  const peaksMs = slow.map(({ peakMs }) => peakMs);
  return withFastLinks(peaksMs, brokerCount);
}

/** Returns the latencies of all links among this many brokers, which report only the slow ones. */
function withFastLinks(slowMs: readonly Millis[], brokerCount: number): Millis[] {
  // Without another link for comparison, a fixed latency serves as the baseline.
  if (brokerCount < 2) return [slowLinkMsMin];
  return Array.from({ length: brokerCount * (brokerCount - 1) }, (_, i) => slowMs[i] ?? 0);
}
