import type { Millis, NodeId } from "@sordini/base";
import { brokersOf, isLive } from "@sordini/metadata";
import type { RemoteContext } from "../context.ts";

/** A broker that restarts may begin no generation for this many checks. */
const silentChecksMax = 4;

/**
 * Decides which broker runs the periodic jobs: the live one with the lowest id that can use the
 * store. That broker begins a generation at each check, so the others notice when it cannot.
 * Two brokers may overlap for a while, which only repeats some work.
 */
export class Succession {
  readonly #context: RemoteContext;
  /** The live brokers with lower ids than this one. */
  #ahead: readonly NodeId[] = [];
  #generation = 0;
  /** When one of them last joined or began a generation, on the monotonic clock. */
  #heardAtMs: Millis = Infinity;

  constructor(context: RemoteContext) {
    this.#context = context;
  }

  /** Whether all brokers ahead of this one have missed their turns. */
  get hasTakenOver(): boolean {
    const { clock, limits } = this.#context;
    const waitMs = (silentChecksMax + this.#ahead.length) * limits.ownershipCheckMs;
    return this.#ahead.length > 0 && clock.monotonicMs() - this.#heardAtMs >= waitMs;
  }

  onMetadata(): void {
    const { view, clock } = this.#context;
    const live = brokersOf(view.image).flatMap((each) => (isLive(each) ? each.brokerId : []));
    const ahead = live.slice(0, Math.max(0, live.indexOf(view.nodeId)));
    const { generation = 0, writerId = -1 } = view.image.remote.state ?? {};
    const hasHeard = generation !== this.#generation && ahead.includes(writerId);
    if (hasHeard || ahead.length > this.#ahead.length) this.#heardAtMs = clock.monotonicMs();
    this.#ahead = ahead;
    this.#generation = generation;
  }
}
