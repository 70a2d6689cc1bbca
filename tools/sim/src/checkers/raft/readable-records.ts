import { decodeBatch } from "@sordini/metadata";
import { InvariantViolation } from "../cluster-view.ts";
import type { ControllerLook, RaftRule } from "./controller-observation.ts";

/**
 * B23: what a leader proposes, every node can read. Nodes pass over the records that version 0.1
 * could write and not read, so that nothing else would notice a new one.
 */
export class ReadableRecords implements RaftRule {
  look({ name, core, change }: ControllerLook): void {
    if (core.role.kind !== "leader") return;
    for (const { index, body } of change.added) {
      if (body.kind !== "records") continue;
      const [unreadable] = decodeBatch(body.payload).unreadable;
      if (unreadable === undefined) continue;
      const text = `${name} proposes ${index}, which nobody can read: ${unreadable}`;
      throw new InvariantViolation("B23", text);
    }
  }
}
