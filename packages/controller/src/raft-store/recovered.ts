import type { Entry, HardState, Recovered, Snapshot } from "@sordini/raft";

/** Summarizes a stored log in the form that the Raft core needs at startup. */
export function recoveredFrom(found: {
  readonly hardState: HardState;
  readonly snapshot: Snapshot | null;
  /** The entries after the snapshot, in order. */
  readonly entries: readonly Entry[];
}): Recovered {
  const { hardState, snapshot, entries } = found;
  const terms = entries
    .filter(({ term }, i) => term !== entries[i - 1]?.term)
    .map(({ index, term, leadershipId }) => ({ epoch: term, start: index, leadershipId }));
  return {
    hardState,
    snapshot,
    terms,
    lastIndex: entries.at(-1)?.index ?? snapshot?.index ?? 0,
    voters: entries.flatMap(({ index, body }) =>
      body.kind === "voters" ? [{ index, voters: body.voters }] : [],
    ),
  };
}
