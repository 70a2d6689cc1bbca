import type { NodeId, Offset } from "@sordini/base";
import type { Controller } from "@sordini/controller";
import { decodeRecords, type Image, imageToRecords } from "@sordini/metadata";
import {
  InvariantViolation,
  type MetadataPush,
  type NodeView,
  type StateChecker,
} from "../cluster-view.ts";
import { imageOf } from "../raft/broker-images.ts";
import type { SecurityHistory } from "./security-history.ts";
import { emptyState, linesOf, type SecurityState, stateAfter } from "./security-state.ts";

type Compared = Pick<Image, "acls" | "scram" | "quotas"> & { readonly state: SecurityState };

/**
 * Feeds the committed entries to the history, and checks that every node has the ACLs, users and
 * quotas of its offset, whether it got them from entries or from a snapshot (I53).
 */
export class SecurityChecker implements StateChecker {
  readonly name = "security";
  readonly #history: SecurityHistory;
  /** What was last compared for the broker and the controller of each node. */
  readonly #compared = {
    broker: new Map<NodeId, Compared>(),
    controller: new Map<NodeId, Compared>(),
  };

  constructor(history: SecurityHistory) {
    this.#history = history;
  }

  afterEvent({ nodeId, controller, broker }: NodeView): void {
    if (controller !== null) {
      this.#addApplied(controller);
      const offset = controller.raft.applied + 1;
      this.#compare({ role: "controller", nodeId, offset }, controller.image);
    }
    if (broker !== null) {
      const offset = broker.metadata.metadataOffset;
      this.#compare({ role: "broker", nodeId, offset }, imageOf(broker));
    }
  }

  /** A controller may have ended right after it sent these entries. */
  onMetadataPush({ entries }: MetadataPush): void {
    for (const { offset, records } of entries) {
      if (offset === this.#history.nextOffset) this.#history.add(decodeRecords(records));
    }
  }

  #addApplied({ raft }: Controller): void {
    const history = this.#history;
    if (history.nextOffset > raft.applied) return;
    for (const { body } of raft.entries.range({ from: history.nextOffset, to: raft.applied })) {
      history.add(body.kind === "records" ? decodeRecords(body.payload) : []);
    }
  }

  #compare(
    replica: { role: "broker" | "controller"; nodeId: NodeId; offset: Offset },
    image: Image,
  ): void {
    const { role, nodeId, offset } = replica;
    const { acls, scram, quotas } = image;
    const state = this.#history.stateAt(offset);
    const last = this.#compared[role].get(nodeId);
    const isSameImage = last?.acls === acls && last.scram === scram && last.quotas === quotas;
    if (isSameImage && last.state === state) return;
    this.#compared[role].set(nodeId, { acls, scram, quotas, state });
    const actual = linesOf(stateAfter(emptyState, imageToRecords(image)));
    const expected = linesOf(state);
    const missing = expected.find((line) => !actual.includes(line));
    const extra = actual.find((line) => !expected.includes(line));
    if (missing === undefined && extra === undefined) return;
    const difference = missing === undefined ? `wrongly has "${extra}"` : `lacks "${missing}"`;
    const text = `${role} ${nodeId} ${difference} at offset ${offset}`;
    throw new InvariantViolation("I53", text);
  }
}
