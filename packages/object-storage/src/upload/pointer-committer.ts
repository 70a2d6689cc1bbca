import { isFailure, sleep, type Uuid } from "@sordini/base";
import { internalTimeoutMs, slowRetryMs } from "@sordini/broker/feature";
import {
  partitionOf,
  type PointerChange,
  pointerRevisionOf,
  pointersPerCommitMax,
} from "@sordini/metadata";
import type { RemoteContext } from "../context.ts";
import { controllerTimeoutMs } from "../ownership/store-state.ts";

interface PendingChange {
  readonly change: PointerChange;
  readonly storeId: Uuid;
  readonly resolve: (isCommitted: boolean) => void;
}

/**
 * Commits the pointer changes of all partitions, with one request in flight. It resends a change
 * until the metadata shows its outcome, so that no change takes effect after its promise resolves.
 * Each partition has at most one pending change.
 */
export class PointerCommitter {
  /** The error message of the latest request to the controller, or null if it succeeded. */
  error: string | null = null;
  readonly #context: RemoteContext;
  readonly #pending = new Set<PendingChange>();
  #isSending = false;

  constructor(context: RemoteContext) {
    this.#context = context;
  }

  /**
   * Resolves to true when this broker has replayed the change. Resolves to false if the leader
   * epoch has ended first, in which case the change may have been committed too.
   */
  commit(change: PointerChange, storeId: Uuid): Promise<boolean> {
    return new Promise((resolve) => {
      this.#pending.add({ change, storeId, resolve });
      if (!this.#isSending) void this.#send();
    });
  }

  /** Resolves the changes whose outcome the metadata shows. */
  onMetadata(): void {
    const { image } = this.#context.view;
    for (const pending of this.#pending) {
      const { change, storeId } = pending;
      const isSameEpoch = partitionOf(image, change)?.leaderEpoch === change.leaderEpoch;
      const isCurrent = isSameEpoch && image.remote.storeId === storeId;
      if (isCurrent && pointerRevisionOf(image, change) < change.revision) continue;
      this.#pending.delete(pending);
      pending.resolve(isCurrent);
    }
  }

  stop(): void {
    for (const { resolve } of this.#pending) resolve(false);
    this.#pending.clear();
  }

  async #send(): Promise<void> {
    const { client, sync, sender, timers } = this.#context;
    this.#isSending = true;
    for (;;) {
      this.onMetadata();
      const batch = [...this.#pending].slice(0, pointersPerCommitMax);
      const storeId = batch[0]?.storeId;
      if (storeId === undefined) break;
      const changes = batch.map(({ change }) => change);
      const command = { kind: "commitPointers", ...sender(), storeId, changes } as const;
      const reply = await client.submit(command, controllerTimeoutMs);
      this.error = isFailure(reply) ? reply.message : null;
      const isUndecided = () => batch.some((each) => this.#pending.has(each));
      if (isUndecided() && this.error === null) await sync.barrier(internalTimeoutMs);
      if (isUndecided()) await sleep(timers, slowRetryMs);
    }
    this.error = null;
    this.#isSending = false;
  }
}
