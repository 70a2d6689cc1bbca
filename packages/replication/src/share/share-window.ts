import { type Failure, failure, type Millis, type Offset } from "@sordini/base";
import {
  acknowledgeTypes,
  type ShareCounts,
  type ShareGroupSettings,
  type SharePage,
  type ShareProgress,
} from "@sordini/model";
import type { OffsetSpan } from "../aborted-index.ts";
import { type Acknowledgement, type TypedSpan, typedSpansOf } from "./acknowledgements.ts";
import { decodePage, encodePage, type Instant } from "./page-codec.ts";
import {
  type Delivery,
  type FailureReason,
  type RecordRange,
  UnfinishedRanges,
  unlocked,
} from "./unfinished-ranges.ts";

/** The inputs of a transition other than the window and the request. */
export interface WindowContext {
  /** The monotonic time. */
  readonly now: Millis;
  readonly settings: ShareGroupSettings;
  /** The longest backoff, which keeps retention from deleting a record that waits for its retry. */
  readonly delayMsMax: Millis;
  /** At this number of unfinished records, new ones wait while retries continue. */
  readonly unfinishedMax: number;
}

/** What one fetch still wants. `ShareWindow.acquire` updates it. */
export interface Demand {
  readonly member: string;
  /** If false, the count is rounded up to the end of a batch, even beyond the limit on locks. */
  readonly isExact: boolean;
  remaining: number;
  acquiredCount: number;
}

export interface AcquiredRange extends OffsetSpan {
  readonly deliveryCount: number;
}

export interface StoredWindow {
  readonly progress: Omit<ShareProgress, "lastEpoch">;
  readonly pages: readonly SharePage[];
}

/** Beyond this many pending dead letters, a general error replaces that of the member. */
export const reasonsKeptMax = 4_096;

const limitReached = {
  name: "DeliveryCountExceeded",
  message: "The record has reached the group's share.delivery.count.limit",
};
const abandoned = {
  name: "DeliveryCountExceeded",
  message: "The consumer stopped or lost its lock during the last delivery of the record",
};
const rejected = { name: "Rejected", message: "The consumer has rejected the record" };

/**
 * The delivery state of one share group in one partition (KIP-932, docs/adr/0106). It consists of
 * `next`, the first offset that was never delivered, and the unfinished records below it. A
 * finished record takes no memory, so one slow record never holds back the others.
 */
export class ShareWindow {
  readonly #ranges = new UnfinishedRanges();
  #next: Offset;
  /** The value of `#next` at the last call of `takeChanges`. */
  #takenNext: Offset;
  #deadCount: number;
  #expiredCount: number;

  /**
   * Restores a stored window. Its state from `end` on is dropped, because the log no longer has
   * those records. Throws MalformedError if a page is invalid.
   */
  constructor({ progress, pages }: StoredWindow, options: Instant & { readonly end: Offset }) {
    this.#takenNext = progress.next;
    this.#next = Math.min(progress.next, options.end);
    this.#deadCount = progress.counts.dead;
    this.#expiredCount = progress.counts.expired;
    for (const page of pages.toSorted((a, b) => a.index - b.index)) {
      for (const range of decodePage(page, options)) this.#ranges.append(range, range.delivery);
    }
    this.#ranges.takeChanged();
    for (const range of this.#ranges.within({ from: this.#next, to: Infinity })) {
      this.#ranges.set(range, null);
    }
  }

  get next(): Offset {
    return this.#next;
  }

  /** All records below this offset are finished. */
  get start(): Offset {
    return this.#ranges.firstOffset ?? this.#next;
  }

  /** The number of records in each state. `ready` counts only those below `next`. */
  get counts(): ShareCounts {
    const { ready, active, retrying, deadLettering } = this.#ranges.counts;
    return {
      ready,
      active,
      retrying,
      deadLettering,
      dead: this.#deadCount,
      expired: this.#expiredCount,
    };
  }

  get unfinishedCount(): number {
    const { ready, active, retrying, deadLettering } = this.#ranges.counts;
    return ready + active + retrying + deadLettering;
  }

  /** The monotonic time at which to call `onTime`, or Infinity. */
  get wakeAt(): Millis {
    return this.#ranges.wakeAt;
  }

  get hasChanges(): boolean {
    return this.#ranges.hasChanged || this.#next !== this.#takenNext;
  }

  /** Returns the first offsets below `end` that a fetch could acquire, or null. */
  firstAcquirable(end: Offset, { settings, unfinishedMax }: WindowContext): OffsetSpan | null {
    if (this.#ranges.counts.active >= settings.locksMax) return null;
    const ready = this.#ranges.firstReady;
    if (ready !== undefined) return ready.from < end ? ready : null;
    const hasNew = this.#next < end && this.unfinishedCount < unfinishedMax;
    return hasNew ? { from: this.#next, to: end } : null;
  }

  /** Locks the records of one batch that are ready or new, as far as the limits allow. */
  acquire(batch: OffsetSpan, demand: Demand, context: WindowContext): AcquiredRange[] {
    const { now, settings, unfinishedMax } = context;
    const acquired: AcquiredRange[] = [];
    let allowed = Math.min(demand.remaining, settings.locksMax - this.#ranges.counts.active);
    if (allowed <= 0) return acquired;
    if (!demand.isExact) allowed = Infinity;
    const lock = ({ from, to }: OffsetSpan, deliveryCount: number): Delivery => {
      acquired.push({ from, to, deliveryCount });
      allowed -= to - from;
      demand.remaining -= to - from;
      demand.acquiredCount += to - from;
      const untilMs = now + settings.lockDurationMs;
      return { state: "active", deliveryCount, member: demand.member, untilMs, reason: null };
    };
    for (const { from, to, delivery } of this.#ranges.within(batch, "ready")) {
      const count = delivery.deliveryCount + 1;
      // A last attempt is delivered alone, so that a record that crashes its consumer fails alone.
      const isLastAttempt = count > 1 && count >= settings.deliveryCountLimit;
      const span = { from, to: Math.min(to, from + (isLastAttempt ? 1 : allowed)) };
      if (!isLastAttempt || demand.acquiredCount === 0) this.#ranges.set(span, lock(span, count));
      if (isLastAttempt) demand.remaining = 0;
      if (isLastAttempt || allowed === 0) return acquired;
    }
    const from = this.#next;
    const to = Math.min(batch.to, from + Math.min(allowed, unfinishedMax - this.unfinishedCount));
    if (batch.from > from || to <= from) return acquired;
    this.#ranges.append({ from, to }, lock({ from, to }, 1));
    this.#next = to;
    return acquired;
  }

  /** Finishes offsets that have nothing to deliver: markers, aborted batches and compacted gaps. */
  skip(span: OffsetSpan): void {
    for (const range of this.#ranges.within(span, "ready")) this.#ranges.set(range, null);
    if (span.from <= this.#next) this.#next = Math.max(this.#next, span.to);
  }

  /**
   * Applies all of a member's acknowledgements or none. They must have passed
   * `checkAcknowledgements`. Fails with INVALID_RECORD_STATE unless the member holds each record,
   * and with INVALID_REQUEST for one that was never delivered.
   */
  acknowledge(
    member: string,
    acknowledgements: readonly Acknowledgement[],
    context: WindowContext,
  ): Failure | null {
    const spans = typedSpansOf(acknowledgements);
    for (const span of spans) {
      const refused = this.#checkHeld(member, span, context);
      if (refused !== null) return refused;
    }
    for (const span of spans) {
      for (const range of this.#ranges.within(span)) this.#apply(range, span, context);
    }
    return null;
  }

  /** Releases the records of a member whose session has ended. Their deliveries count. */
  releaseAll(member: string, context: WindowContext): void {
    for (const range of this.#ranges.within({ from: 0, to: this.#next }, "active")) {
      if (range.delivery.member === member) this.#retry(range, { reason: abandoned }, context);
    }
  }

  /** Ends the locks and the backoffs that are due. */
  onTime(context: WindowContext): void {
    for (const range of this.#ranges.takeDue(context.now)) {
      const { state, deliveryCount } = range.delivery;
      if (state === "active") this.#retry(range, { reason: abandoned }, context);
      else this.#ranges.set(range, unlocked("ready", deliveryCount));
    }
  }

  /** Finishes the records that the log has deleted, and returns their number. */
  expireBelow(logStart: Offset): number {
    if (logStart <= this.start) return 0;
    let count = Math.max(0, logStart - this.#next);
    for (const range of this.#ranges.within({ from: 0, to: logStart })) {
      // A failed record still gets its dead letter, although its content is gone.
      if (range.delivery.state === "deadLettering") continue;
      this.#ranges.set(range, null);
      count += range.to - range.from;
    }
    this.#next = Math.max(this.#next, logStart);
    this.#expiredCount += count;
    return count;
  }

  /** Returns the records that have yet to be written to the dead-letter topic. */
  pendingDeadLetters(): RecordRange[] {
    return this.#ranges.within({ from: 0, to: this.#next }, "deadLettering");
  }

  /** Finishes records whose dead letters have been written. */
  onDeadLettered(span: OffsetSpan): void {
    for (const range of this.#ranges.within(span, "deadLettering")) this.#archive(range);
  }

  /** Counts failed records as expired too, if they left the log before their dead letters. */
  countAsExpired(count: number): void {
    this.#expiredCount += count;
  }

  /** Returns the progress, and the pages that have changed since the last call. */
  takeChanges(instant: Instant): StoredWindow {
    this.#takenNext = this.#next;
    const pages = this.#ranges
      .takeChanged()
      .map(({ index, ranges }) => ({ index, content: encodePage(ranges, instant) }));
    return { progress: { start: this.start, next: this.#next, counts: this.counts }, pages };
  }

  #checkHeld(member: string, span: TypedSpan, { settings }: WindowContext): Failure | null {
    const { from, to, type } = span;
    if (to > this.#next) {
      return failure("INVALID_REQUEST", `Offset ${to - 1} has not been delivered by this leader`);
    }
    const isRenewal = type === acknowledgeTypes.renew;
    if (isRenewal && !settings.allowsRenewal) {
      return failure("INVALID_RECORD_STATE", "The group has share.renew.acknowledge.enable=false");
    }
    // As in Kafka, acknowledging records below the start offset succeeds and has no effect.
    let missing = to - (isRenewal ? from : Math.max(from, this.start));
    let isHeld = true;
    for (const range of this.#ranges.within(span)) {
      isHeld &&= range.delivery.member === member;
      missing -= range.to - range.from;
    }
    if (isHeld && (missing <= 0 || type === acknowledgeTypes.gap)) return null;
    return failure(
      "INVALID_RECORD_STATE",
      `This member does not hold all of the offsets ${from} to ${to - 1}. ` +
        "They were already acknowledged, or their lock has expired.",
    );
  }

  #apply(range: RecordRange, { type, source }: TypedSpan, context: WindowContext): void {
    const { delivery } = range;
    const { errorName: name, errorMessage: message = "", delayMs, isUnstarted } = source;
    const keepsReason = name && this.#ranges.counts.deadLettering < reasonsKeptMax;
    const reason = keepsReason ? { name, message, stack: source.errorStack } : null;
    if (type === acknowledgeTypes.renew) {
      this.#ranges.set(range, {
        ...delivery,
        untilMs: context.now + context.settings.lockDurationMs,
      });
    } else if (type === acknowledgeTypes.reject) {
      this.#fail(range, reason ?? rejected, context);
    } else if (type !== acknowledgeTypes.release) {
      this.#ranges.set(range, null);
    } else if (isUnstarted) {
      this.#ranges.set(range, unlocked("ready", delivery.deliveryCount - 1));
    } else {
      this.#retry(range, { reason: reason ?? limitReached, delayMs }, context);
    }
  }

  #retry(
    range: RecordRange,
    cause: { readonly reason: FailureReason; readonly delayMs?: Millis | undefined },
    context: WindowContext,
  ): void {
    const { deliveryCount } = range.delivery;
    const { deliveryCountLimit, backoffMs, backoffMsMax } = context.settings;
    if (deliveryCount >= deliveryCountLimit) return this.#fail(range, cause.reason, context);
    const wantedMs = cause.delayMs || Math.min(backoffMs * 2 ** (deliveryCount - 1), backoffMsMax);
    const delayMs = Math.min(wantedMs, context.delayMsMax);
    if (delayMs === 0) this.#ranges.set(range, unlocked("ready", deliveryCount));
    else this.#ranges.set(range, unlocked("retrying", deliveryCount, context.now + delayMs));
  }

  #fail(range: RecordRange, reason: FailureReason, { settings }: WindowContext): void {
    if (settings.deadLetterTopic === null) return this.#archive(range);
    this.#ranges.set(range, { ...unlocked("deadLettering", range.delivery.deliveryCount), reason });
  }

  #archive(range: RecordRange): void {
    this.#ranges.set(range, null);
    this.#deadCount += range.to - range.from;
  }
}
