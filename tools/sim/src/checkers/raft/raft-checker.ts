import type { NodeId } from "@sordini/base";
import type { Peer } from "@sordini/raft";
import type {
  ClusterView,
  MetadataPush,
  NodeView,
  RaftSend,
  StateChecker,
} from "../cluster-view.ts";
import { Acknowledgements } from "./acknowledgements.ts";
import { AppliedImages } from "./applied-images.ts";
import { BrokerImages } from "./broker-images.ts";
import { CheckQuorum } from "./check-quorum.ts";
import { Commits } from "./commits.ts";
import { CommittedLog } from "./committed-log.ts";
import { ControllerObserver, type RaftRule } from "./controller-observation.ts";
import { Elections } from "./elections.ts";
import { LogMatching } from "./log-matching.ts";
import { ElectionTimeouts } from "./election-timeouts.ts";
import { ReadableRecords } from "./readable-records.ts";
import { Snapshots } from "./snapshots.ts";
import { VoterSets } from "./voter-sets.ts";

/**
 * Checks I1 to I14 across all controllers and the brokers' metadata. Each rule has its own file,
 * and they share a record of the committed entries. An event without changes costs a few
 * comparisons.
 */
export class RaftChecker implements StateChecker {
  readonly name = "Raft";
  readonly #observers = new Map<NodeId, ControllerObserver>();
  readonly #rules: readonly RaftRule[];
  readonly #brokerImages: BrokerImages;

  constructor(cluster: ClusterView) {
    const committed = new CommittedLog();
    const acknowledgements = new Acknowledgements(cluster);
    this.#brokerImages = new BrokerImages(committed);
    // The order matters, because `Commits` updates the committed log that later rules read.
    this.#rules = [
      new LogMatching(),
      new Elections(cluster),
      acknowledgements,
      new Commits({ cluster, committed, acknowledgements }),
      new Snapshots(cluster, committed),
      new VoterSets(committed),
      new CheckQuorum(cluster),
      new ElectionTimeouts(cluster),
      new AppliedImages(),
      new ReadableRecords(),
    ];
  }

  afterEvent(node: NodeView): void {
    this.#brokerImages.check(node);
    if (node.controller === null) return;
    let observer = this.#observers.get(node.nodeId);
    if (observer?.incarnation !== node.incarnation) {
      observer = new ControllerObserver(node.incarnation);
      this.#observers.set(node.nodeId, observer);
    }
    const observation = observer.observe(node);
    if (observation === null) return;
    for (const rule of this.#rules) rule.check?.(observation);
  }

  onRaftSend(send: RaftSend): void {
    for (const rule of this.#rules) rule.onSend?.(send);
  }

  onRaftRolledBack(peer: Peer): void {
    for (const rule of this.#rules) rule.onRolledBack?.(peer);
  }

  onMetadataPush(push: MetadataPush): void {
    this.#brokerImages.onPush(push);
  }

  onNodeEnded(nodeId: NodeId): void {
    this.#observers.delete(nodeId);
  }
}
