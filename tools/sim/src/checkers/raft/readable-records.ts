import { MalformedError } from "@sordini/base";
import { decodeRecords } from "@sordini/metadata";
import { InvariantViolation } from "../cluster-view.ts";
import type { ControllerObservation, RaftRule } from "./controller-observation.ts";

/** Checks that every entry that a leader proposes can be decoded (B23). */
export class ReadableRecords implements RaftRule {
  check({ name, core, change }: ControllerObservation): void {
    if (core.role.kind !== "leader") return;
    for (const { index, body } of change.added) {
      if (body.kind !== "records") continue;
      try {
        decodeRecords(body.payload);
      } catch (error) {
        if (!(error instanceof MalformedError)) throw error;
        const text = `${name} proposed entry ${index}, which cannot be decoded: ${error.message}`;
        throw new InvariantViolation("B23", text);
      }
    }
  }
}
