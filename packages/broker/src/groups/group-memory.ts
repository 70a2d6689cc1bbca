import { type Budget, type Clock, type LogSink, RateLimitedLogger } from "@sordini/base";
import {
  type CoordinatorRecord,
  type CoordinatorState,
  type Image,
  memberBytesOf,
  offsetBytesOf,
  type PlanContext,
} from "@sordini/coordinators";
import type { Marker } from "../coordinator/batch-codec.ts";
import type { Accounting } from "../coordinator/ledger.ts";
import { limitLogIntervalMs } from "../limits.ts";
import type { Budgets } from "../quotas/budgets.ts";
import type { GroupTypes } from "./group-state-machine.ts";

/** Measures the members and the offsets of all groups on this broker. */
export class GroupMemory implements Accounting<GroupTypes> {
  readonly budgets: readonly [members: Budget, offsets: Budget];
  readonly #warnings: RateLimitedLogger;

  constructor({ budgets, log, clock }: { budgets: Budgets; log: LogSink; clock: Clock }) {
    this.budgets = [budgets.groupMemberBytes, budgets.groupOffsetBytes];
    const now = () => clock.monotonicMs();
    this.#warnings = new RateLimitedLogger({ log, now, pauseMs: limitLogIntervalMs });
  }

  usageOf(state: CoordinatorState, groupId: string): readonly number[] {
    return [memberBytesOf(state, groupId), offsetBytesOf(state.image, groupId)];
  }

  /** Every group has one of these records, so the many records of its members need no header. */
  entryOf({ kind, key }: CoordinatorRecord): string | null {
    if (kind === "offsetCommit" || kind === "groupMetadata") return key.group;
    if (kind === "shareGroup" || kind === "shareProgress") return key.groupId;
    return kind === "consumerGroupMetadata" ? key.groupId : null;
  }

  entriesOfMarker({ pending }: Image, { producerId }: Marker): readonly string[] {
    return (pending.byProducer.get(producerId)?.values() ?? []).map(({ group }) => group);
  }

  /**
   * Returns the principal's portions. It logs a warning well before the limit is reached, because a
   * rejected JoinGroup cannot tell the client why: its response has no error message.
   */
  portionsOf(principal: string): Pick<PlanContext, "memberPortion" | "offsetPortion"> {
    const [members, offsets] = this.budgets;
    const memberPortion = members.portionOf(principal);
    if (memberPortion.used > memberPortion.limit / 2) {
      const logMessage = "Group members use over half of sordini.group.members.max.bytes";
      const fields = { principal, bytes: memberPortion.used, bytesMax: memberPortion.limit };
      this.#warnings.report("members", { logMessage, fields });
    }
    return { memberPortion, offsetPortion: offsets.portionOf(principal) };
  }
}
