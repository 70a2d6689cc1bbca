import type { AuditedChange } from "../audited-changes.ts";
import type { Decision, PermissionChecks } from "../authorization.ts";
import type { Image } from "../image.ts";
import type { PlanContext, PlanResult } from "../plan/draft.ts";
import type { Fields } from "../command-schemas.ts";

/** Everything that brokers and controllers need to know about one admin command. */
export interface AdminCommandDefinition<Command, Reply> {
  /** The type of each field. The controller validates a forwarded command against them. */
  readonly fields: Fields<Omit<Command, "kind">>;
  /** Decides which part of the command the caller may run. The forwarding broker calls it. */
  readonly authorize: (command: Command, permissions: PermissionChecks) => Decision<Command, Reply>;
  /** Describes each item for the audit log. `reply` is null if the command failed as a whole. */
  readonly audit: (command: Command, reply: Reply | null) => readonly AuditedChange[];
  /** Returns the records and the reply, without changing anything. The controller calls it. */
  readonly plan: (image: Image, command: Command, context: PlanContext) => PlanResult<Reply>;
  /**
   * If true, the forwarding broker reports success only after it has replayed the change
   * (`MetadataSync.submit`). The commands that create or delete topics, partitions or ACLs set it.
   */
  readonly awaitsReplay: boolean;
}
