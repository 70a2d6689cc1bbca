import type { GroupOffset } from "@sordini/client";
import { decodeCommitMetadata } from "../contracts/commit-metadata.ts";
import type { PartLives } from "../contracts/parts.ts";
import type { Plan, QueryableTable } from "../contracts/plan.ts";
import { reachable } from "../reachable.ts";
import { partsOf } from "../task/replay/parts.ts";
import { areCurrent } from "../task/replay/positions.ts";

/**
 * Returns a function that tells from an app's commits whether a table is up to date with them. It
 * is not while one of its stores, or a keyBy before them, is being filled or is retired.
 */
export function upToDateCheckOf(
  plan: Plan,
  table: QueryableTable,
  lives: PartLives | undefined,
): (commits: readonly GroupOffset[]) => boolean {
  const all = plan.subtopologies.flatMap(partsOf);
  const parts = reachable(
    all.filter(({ topic }) => table.stores.some(({ changelogTopic }) => changelogTopic === topic)),
    ({ sources }) => all.filter(({ kind, topic }) => kind === "keyBy" && sources.includes(topic)),
  );
  return (commits) =>
    commits.every(({ topic, metadata }) => {
      const text = decodeCommitMetadata(metadata).parts;
      const fed = parts.filter(({ sources }) => sources.includes(topic));
      return text === undefined || areCurrent(text, fed, lives);
    });
}
