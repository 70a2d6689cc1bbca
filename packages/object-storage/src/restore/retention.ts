// Retention counts from a segment's newest timestamp. Results with last month's timestamps thus
// survive only because their transaction's marker is from today. A restore cannot rely on the empty
// batch that replaces the marker: it may land in another segment or be compacted, and a marker
// after the cut has no offset at all. So the restore raises `retention.ms` by the difference.

import type { Millis } from "@sordini/base";
import type { BatchHeader } from "@sordini/records";
import type { TargetAdmin } from "./ports.ts";
import type { CreatedTopic } from "./positions.ts";

/** Measures by how much the markers of one partition are newer than the records that they keep. */
export class MarkerLag {
  #newestMs: Millis = -1;
  /** The value of `#newestMs` after the first batch of each producer's unfinished transaction. */
  readonly #unfinished = new Map<number, Millis>();

  /** Takes the next markers and restored batches, and returns the largest lag of these markers. */
  add(headers: readonly BatchHeader[]): Millis {
    let lagMs = 0;
    for (const { producerId, maxTimestamp, isControl, isTransactional } of headers) {
      const firstMs = this.#unfinished.get(producerId);
      if (isControl) {
        lagMs = Math.max(lagMs, maxTimestamp - (firstMs ?? maxTimestamp));
        this.#unfinished.delete(producerId);
      } else if (maxTimestamp >= 0) {
        // Retention deletes a prefix of the log, so an earlier record also keeps the later ones.
        this.#newestMs = Math.max(this.#newestMs, maxTimestamp);
        if (isTransactional) this.#unfinished.set(producerId, firstMs ?? this.#newestMs);
      }
    }
    return lagMs;
  }

  /** Returns the largest lag of the markers that were written just after the cut. */
  atCut(cutMs: Millis): Millis {
    return [...this.#unfinished.values()].reduce((max, atMs) => Math.max(max, cutMs - atMs), 0);
  }
}

/**
 * Returns a function that raises a topic's `retention.ms` to cover a lag. It ignores differences
 * below a tenth of the retention, which ordinary transactions cause. Rejects with a target's error.
 */
export function retentionRaiserOf(
  admin: TargetAdmin,
  { name, source }: CreatedTopic,
  { ageMs, onNote }: { readonly ageMs: Millis; readonly onNote: (text: string) => void },
): (lagMs: Millis) => Promise<void> {
  const key = "retention.ms";
  const resource = { type: "topic", name } as const;
  const configs = { ...source.inheritedConfigs, ...source.configs };
  const retentionMs = Number(configs[key]);
  const expires = retentionMs >= 0 && configs["cleanup.policy"]?.includes("delete") === true;
  const raiseTo = async (wantedMs: Millis): Promise<void> => {
    const [described] = await admin.describeConfigs([resource]);
    // An earlier run or the operator may have chosen more.
    const currentMs = Number(described?.entries.find((each) => each.key === key)?.value);
    if (currentMs < 0 || currentMs >= wantedMs) return;
    await admin.alterConfigs([{ resource, key, value: String(wantedMs) }]);
    onNote(
      `${name}: retention.ms is raised from ${retentionMs} to ${wantedMs}, because transactions ` +
        "have written records with old timestamps. Lower it when they have been read.",
    );
  };
  let coveredMs = 0;
  let raising = Promise.resolve();
  return (lagMs) => {
    if (expires && lagMs - coveredMs > retentionMs / 10) {
      coveredMs = lagMs;
      raising = raising.then(() => raiseTo(retentionMs + ageMs + lagMs));
    }
    return raising;
  };
}
