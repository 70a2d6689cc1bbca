import { sleep } from "@sordini/base";
import { type Admin, isFatal } from "@sordini/client";
import { systemTimers } from "@sordini/platform/system";
import type { PartLives } from "../contracts/parts.ts";
import type { Plan } from "../contracts/plan.ts";
import { partsLeadingTo, upToDateCheckOf } from "./up-to-date.ts";

const checkIntervalMs = 500;

/**
 * The stores that may still be filling through a keyBy, since this instance started. Other tasks
 * replay that history, so the task of such a store does not know that it is behind.
 */
export class FillingStores {
  readonly #names = new Set<string>();
  readonly #errors = new Map<string, unknown>();
  readonly #closing = new AbortController();

  watch(admin: Admin, plan: Plan, lives: PartLives): void {
    for (const store of plan.subtopologies.flatMap(({ stores }) => stores)) {
      const keyBys = partsLeadingTo(plan, [store]).filter(({ kind }) => kind === "keyBy");
      if (keyBys.length === 0) continue;
      this.#names.add(store.name);
      void this.#poll(store.name, upToDateCheckOf(admin, { name: plan.name, lives }, keyBys));
    }
  }

  /** Throws if the latest check of the store has failed with a fatal error, such as a denial. */
  has(store: string): boolean {
    if (this.#errors.has(store)) throw this.#errors.get(store);
    return this.#names.has(store);
  }

  close(): void {
    this.#closing.abort();
  }

  async #poll(store: string, isUpToDate: () => Promise<boolean>): Promise<void> {
    // Each store gets its own signal, because Node warns about many listeners on one.
    const signal = AbortSignal.any([this.#closing.signal]);
    while (!signal.aborted) {
      try {
        const isFilled = await isUpToDate();
        this.#errors.delete(store);
        if (isFilled) return void this.#names.delete(store);
      } catch (error) {
        if (isFatal(error)) this.#errors.set(store, error);
      }
      await sleep(systemTimers, checkIntervalMs, signal);
    }
  }
}
