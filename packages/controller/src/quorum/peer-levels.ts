import type { NodeId } from "@sordini/base";
import type { Voter } from "@sordini/raft";

/** Which levels of metadata.version other controllers read, as each said when it connected. */
export class PeerLevels {
  readonly #levels = new Map<NodeId, number>();

  heard(nodeId: NodeId, supportedLevel: number): void {
    this.#levels.set(nodeId, supportedLevel);
  }

  /**
   * Why a quorum of `voters` cannot follow a log with records of `level`, or null. Who was not
   * heard of may be as old as it was: it would stop at the first of them.
   */
  checkVoters(level: number, voters: readonly Voter[]): string | null {
    for (const { nodeId } of voters) {
      const known = this.#levels.get(nodeId);
      if (known === undefined) {
        return `controller ${nodeId} does not say which metadata.version it reads: start it first`;
      }
      if (known >= level) continue;
      return `controller ${nodeId} reads metadata.version up to ${known}, not ${level}: upgrade it`;
    }
    return null;
  }
}
