import type { Failure, Millis } from "@sordini/base";
import type { LoadedShareState, LoadShareState, WriteShareState } from "@sordini/coordinators";

export type { LoadedShareState, LoadShareState, WriteShareState };

/** The group coordinator's store. Both methods respond after the commit. */
export interface ShareStateStore {
  /**
   * Fails with FENCED_LEADER_EPOCH if a later leader has loaded the state, and with
   * GROUP_ID_NOT_FOUND if there is no such share group.
   */
  loadShareState(request: LoadShareState, timeoutMs: Millis): Promise<LoadedShareState | Failure>;
  /** Fails with FENCED_STATE_EPOCH, which is final. The leader retries all other errors. */
  writeShareState(request: WriteShareState, timeoutMs: Millis): Promise<Failure | null>;
}
