import { decodeRecord } from "@sordini/coordinators";
import type { CommittedLog } from "../committed-log.ts";

/**
 * Counts how often a group has been deleted. An empty group without offsets expires, and
 * the next member creates it again at epoch 1, so epochs are only ordered within one incarnation.
 */
export class Incarnations {
  readonly #groupId: string;
  readonly #log: CommittedLog;
  readonly #ofMembers = new Map<string, number>();
  #current = 0;

  /** `log` is the group's partition of `__consumer_offsets`. */
  constructor(groupId: string, log: CommittedLog) {
    this.#groupId = groupId;
    this.#log = log;
  }

  /**
   * Returns the incarnation that the member joined last. It is not always the current one, because
   * a paused member can receive an assignment after its group has expired.
   */
  of(memberId: string): number {
    for (const { key, value } of this.#log().flat()) {
      if (key === null) continue;
      const record = decodeRecord({ key, value });
      if (!("groupId" in record.key) || record.key.groupId !== this.#groupId) continue;
      if (record.kind === "consumerGroupMetadata" && value === null) this.#current += 1;
      if (record.kind === "groupMetadata") {
        if (value === null) this.#current += 1;
        for (const each of record.value?.members ?? [])
          this.#ofMembers.set(each.memberId, this.#current);
      }
      if (record.kind === "consumerGroupMemberMetadata" && value !== null) {
        this.#ofMembers.set(record.key.memberId, this.#current);
      }
    }
    return this.#ofMembers.get(memberId) ?? this.#current;
  }
}
