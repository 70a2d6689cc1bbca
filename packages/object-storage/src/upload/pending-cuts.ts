import type { Failure, Offset } from "@sordini/base";
import type { RemoteContext } from "../context.ts";
import type { RemoteLog } from "./remote-log.ts";
import { type CutOptions, PendingCut, type RetainedCut } from "./retained-cut.ts";
import { Tail } from "./tail.ts";

/** The cuts of one partition that the store does not have yet, and the tail that they share. */
export class PendingCuts {
  readonly #remote: RemoteLog;
  readonly #context: RemoteContext;
  #cuts: PendingCut[] = [];
  #tail: Tail | null = null;

  constructor(remote: RemoteLog, context: RemoteContext) {
    this.#remote = remote;
    this.#context = context;
  }

  get isEmpty(): boolean {
    return this.#cuts.length === 0;
  }

  /** Whether a cut wants the stable records to be uploaded now. */
  get needsUpload(): boolean {
    const lastStable = this.#remote.leader.lastStable ?? 0;
    return this.#cuts.some((cut) => cut.isWanted && (cut.end <= lastStable || cut.hasWaited));
  }

  /** The tail of the current manifest, which may be empty. */
  get tail(): Tail {
    if (this.#tail?.isCurrent !== true) this.#tail = new Tail(this.#remote, this.#context);
    return this.#tail;
  }

  /** Makes later cuts upload their tail again, because the store may have lost it. */
  discardTail(): void {
    this.#tail = null;
  }

  add(options: CutOptions): RetainedCut {
    const cut = new PendingCut(this.#remote, this.#context, options);
    this.#cuts.push(cut);
    return cut;
  }

  /**
   * Returns the offset up to which a cut needs the tail, or null. No manifest can pass an open
   * transaction, and none is committed while a fresh copy is being made, which may take hours.
   */
  wantedTailEnd({ isRenewing }: { readonly isRenewing: boolean }): Offset | null {
    if (this.isEmpty) return null;
    const { leader, uploadStart } = this.#remote;
    if (uploadStart < leader.localStart) return null;
    const isBlocked = ({ cleanableEnd, end }: PendingCut) =>
      isRenewing || (uploadStart >= cleanableEnd && (leader.lastStable ?? end) < end);
    const waiting = this.#cuts.filter((cut) => cut.isWanted && cut.hasWaited && isBlocked(cut));
    return waiting.find(({ end }) => end > this.tail.end)?.end ?? null;
  }

  /** Finishes the cuts that have been uploaded or have expired. */
  settle({ isCopyUsable }: { readonly isCopyUsable: boolean }): void {
    if (this.#tail?.isCurrent === false) this.#tail = null;
    for (const cut of this.#cuts) {
      if (isCopyUsable) cut.finishIfUploaded(this.#tail);
      cut.finishIfExpired();
    }
    this.#cuts = this.#cuts.filter((cut) => !cut.isFinished);
  }

  failAll(error: Failure): void {
    for (const cut of this.#cuts.splice(0)) cut.finish(error);
  }
}
