import { decodeBatch } from "@sordini/metadata";
import { InvariantViolation } from "../cluster-view.ts";
import type { ControllerObservation, RaftRule } from "./controller-observation.ts";

/**
 * Checks that every record a leader proposes can be decoded (B23). Nodes skip unreadable records,
 * so no other check would notice one.
 */
export class ReadableRecords implements RaftRule {
  check({ name, core, change }: ControllerObservation): void {
    if (core.role.kind !== "leader") return;
    for (const { index, body } of change.added) {
      if (body.kind !== "records") continue;
      const [unreadable] = decodeBatch(body.payload).unreadable;
      if (unreadable === undefined) continue;
      const text = `${name} proposed entry ${index}, which cannot be decoded: ${unreadable}`;
      throw new InvariantViolation("B23", text);
    }
  }
}
