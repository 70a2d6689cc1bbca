// What a manifest records about options, apart from layouts (docs/design/streams-time.md).

import type { Plan } from "../contracts/plan.ts";
import { noTime, type SourceTime } from "../contracts/time.ts";
import type { DeploymentStep } from "../types/deployment.ts";
import { findPart, type Manifest, type RecordedPart } from "./manifest.ts";

interface History {
  readonly recorded: Manifest | null;
  commitsOf(topic: string): readonly ({ readonly time?: SourceTime | undefined } | "lost" | null)[];
}

/** Returns these fields of the next manifest, whose parts are `parts`. */
export function recordOptions(
  plan: Plan,
  parts: readonly RecordedPart[],
  history: History,
): Pick<Manifest, "fixedOptions" | "graceEndsMs"> {
  const { recorded } = history;
  const fixedOptions = { ...recorded?.fixedOptions };
  for (const { subject, value } of plan.fixedOptions ?? []) fixedOptions[subject] = value;
  const graceEndsMs = new Map(Object.entries(recorded?.graceEndsMs ?? {}));
  for (const { topic, sources, graceMs = 0 } of parts) {
    const raisedByMs = graceMs - (findPart(recorded, topic)?.graceMs ?? graceMs);
    for (const source of raisedByMs === 0 ? [] : sources) {
      const earlier = graceEndsMs.get(source);
      const ends = watermarksOf(source, history).map((times, partition) => {
        const fromMs = Math.max(earlier?.[partition] ?? -1, ...times);
        // A lowered grace period has taken effect once the task has moved on at all.
        return fromMs < 0 ? -1 : fromMs + Math.max(raisedByMs, 1);
      });
      graceEndsMs.set(source, ends);
    }
  }
  return { fixedOptions, graceEndsMs: Object.fromEntries(graceEndsMs) };
}

/** Returns a refusal for each fixed option that differs from the recorded one. */
export function changedOptionsOf(plan: Plan, { recorded }: History): DeploymentStep[] {
  return (plan.fixedOptions ?? []).flatMap(({ subject, value, advice, topic }) => {
    const before = recorded?.fixedOptions[subject] ?? value;
    if (before === value) return [];
    const notes = [`${subject} has changed from ${before} to ${value}. ${advice}`];
    return [{ kind: "topic", name: topic, action: "refuse", notes } as const];
  });
}

/** Whether windows over a topic may have closed otherwise than with today's grace period. */
export function hasClosedEarly(topic: string, history: History): boolean {
  const ends = history.recorded?.graceEndsMs[topic];
  return watermarksOf(topic, history).some((times, partition) =>
    times.some((watermarkMs) => watermarkMs < (ends?.[partition] ?? -1)),
  );
}

/** Returns the committed watermarks of each partition, one for each scope. */
function watermarksOf(topic: string, history: History): number[][] {
  return history.commitsOf(topic).map((commit) => {
    const time = commit === "lost" ? undefined : commit?.time;
    return Object.values((time ?? noTime).watermarks);
  });
}
