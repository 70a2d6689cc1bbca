import type { Offset } from "@sordini/base";
import type { Acl, MetadataRecord } from "@sordini/metadata";
import { InvariantViolation } from "../cluster-view.ts";
import { aclKey, emptyState, type SecurityState, stateAfter } from "./security-state.ts";

/** ACLs that one command creates or deletes. */
export interface AclBatch {
  readonly kind: "create" | "delete";
  readonly acls: readonly Acl[];
  /** Called when an entry of the log contains the batch. */
  readonly onCommitted?: () => void;
}

/** An inclusive range of metadata offsets. Each is the offset of the next entry to replay. */
export interface OffsetWindow {
  readonly from: Offset;
  readonly to: Offset;
}

/**
 * Every committed state of the ACLs, users and quotas. It checks that each batch of ACLs is
 * committed in one entry (I53), and that the first user is created only once (I55).
 */
export class SecurityHistory {
  /** The offset of the first entry that has not been added. The Raft log starts at 1. */
  nextOffset: Offset = 1;
  readonly #firstUser: string;
  readonly #versions = [{ since: 0, state: emptyState }];
  readonly #batches: AclBatch[] = [];
  #wasFirstUserDeleted = false;

  constructor(firstUser: string) {
    this.#firstUser = firstUser;
  }

  get latest(): SecurityState {
    return this.stateAt(this.nextOffset);
  }

  /** The lowest offset at which a node has the latest state. */
  get lastChangeOffset(): Offset {
    return this.#versions.at(-1)?.since ?? 0;
  }

  /** Announces a batch before a client submits it. */
  expect(batch: AclBatch): void {
    this.#batches.push(batch);
  }

  /** Adds the committed entry at `nextOffset`. */
  add(records: readonly MetadataRecord[]): void {
    const before = this.latest;
    const state = stateAfter(before, records);
    this.nextOffset += 1;
    if (state === before) return;
    this.#versions.push({ since: this.nextOffset, state });
    this.#checkBatch(records, state);
    this.#checkFirstUser(before, state);
  }

  /** Returns the state of a node that has replayed every entry below `offset`. */
  stateAt(offset: Offset): SecurityState {
    return this.#versions.findLast(({ since }) => since <= offset)?.state ?? emptyState;
  }

  /** Returns the states of a window, oldest first. There is none if the window is empty. */
  statesIn({ from, to }: OffsetWindow): SecurityState[] {
    if (to < from) return [];
    const later = this.#versions.filter(({ since }) => since > from && since <= to);
    return [this.stateAt(from), ...later.map(({ state }) => state)];
  }

  /** An entry omits the ACLs of its batch that are already as requested. */
  #checkBatch(records: readonly MetadataRecord[], after: SecurityState): void {
    const changed = records.flatMap((record) => ("acl" in record ? [aclKey(record.acl)] : []));
    if (changed.length === 0) return;
    const explains = ({ kind, acls }: AclBatch): boolean => {
      const keys = acls.map(aclKey);
      const isComplete = keys.every((key) => after.acls.has(key) === (kind === "create"));
      return isComplete && changed.every((key) => keys.includes(key));
    };
    const batch = this.#batches.find(explains);
    if (batch === undefined) {
      const text = `entry ${this.nextOffset - 1} is not a whole batch: ${changed.join(", ")}`;
      throw new InvariantViolation("I53", text);
    }
    batch.onCommitted?.();
  }

  #checkFirstUser(before: SecurityState, after: SecurityState): void {
    const user = this.#firstUser;
    if (this.#wasFirstUserDeleted && after.users.has(user)) {
      throw new InvariantViolation("I55", `the deleted initial user ${user} was created again`);
    }
    this.#wasFirstUserDeleted ||= before.users.has(user) && !after.users.has(user);
  }
}
