import type { NodeId } from "@sordini/base";
import type { Voter } from "@sordini/raft";

/** The highest metadata.version that each other controller reported when it connected. */
export class PeerLevels {
  readonly #levels = new Map<NodeId, number>();

  record(nodeId: NodeId, supportedLevel: number): void {
    this.#levels.set(nodeId, supportedLevel);
  }

  /**
   * Returns why `level` cannot be finalized, or null if all `voters` support it. A voter that has
   * not reported its level may still run an older release, so it blocks the change.
   */
  checkVoters(level: number, voters: readonly Voter[]): string | null {
    for (const { nodeId } of voters) {
      const known = this.#levels.get(nodeId);
      if (known === undefined) {
        return `Controller ${nodeId} has not reported its metadata.version: start it first`;
      }
      if (known >= level) continue;
      return unsupportedLevelMessage({ nodeId, supportedLevel: known }, level);
    }
    return null;
  }
}

/** Returns the error message for a controller that is too old for `level`. */
export function unsupportedLevelMessage(
  { nodeId, supportedLevel }: { readonly nodeId: NodeId; readonly supportedLevel: number },
  level: number,
): string {
  return (
    `Controller ${nodeId} supports metadata.version up to ${supportedLevel}, not ${level}: ` +
    "upgrade it"
  );
}
