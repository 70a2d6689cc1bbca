import { FetchedBatch } from "../consumer/record.ts";
import type { TopicPartition } from "../types/topic.ts";
import type { Work } from "./ownership.ts";
import type { Membership } from "./membership.ts";

interface Span extends Pick<Work, "offset" | "nextOffset"> {
  /** Whether the item counts as finished without being delivered. */
  readonly isPassedOver?: boolean;
}

type SpanOf<Item> = (item: Item) => Span;

/**
 * Wraps an iterator of records or batches for a group member's `for await` loop. An item counts as
 * finished when the next one is requested. The loop ends only after the member has left the group.
 */
export function groupLoop<Item extends TopicPartition>(
  membership: Membership,
  items: AsyncIterator<Item>,
  spanOf: SpanOf<Item>,
): AsyncIterableIterator<Item> {
  const generator = deliver(membership, items, spanOf);
  // The generator's own `return` would queue behind a `next` that is waiting for records.
  const end = async () => {
    await membership.leave();
    const result = await generator.return(undefined);
    membership.throwIfFailed();
    return result;
  };
  const loop: AsyncIterableIterator<Item> = {
    next: () => generator.next(),
    return: end,
    [Symbol.asyncIterator]: () => loop,
  };
  return loop;
}

async function* deliver<Item extends TopicPartition>(
  membership: Membership,
  items: AsyncIterator<Item>,
  spanOf: SpanOf<Item>,
): AsyncGenerator<Item, undefined> {
  const { iteration, ownerships, activeWork, changes } = membership;
  try {
    await membership.join();
    for (;;) {
      while (!membership.slice.hasTime()) await membership.slice.ended;
      while (!membership.mayDeliver && !iteration.isOver) await changes.next();
      const next = await items.next();
      if (next.done === true) break;
      const ownership = ownerships.find(next.value);
      const span = spanOf(next.value);
      if (ownership === undefined) continue;
      // Skip the item if a seek happened after it left the buffer.
      if (ownership.assigned.position !== span.nextOffset) continue;
      // The position must not stay past an undelivered item: the application may commit it.
      if (ownership.isRevoked || !membership.mayDeliver) {
        iteration.putBack(ownership.assigned, span.offset);
        continue;
      }
      const work = ownership.open(span);
      if (span.isPassedOver === true) {
        ownership.finish(work);
        continue;
      }
      ownership.input.groupId = membership.groupId;
      ownership.input.onDelivered(span.offset, span.nextOffset);
      if (next.value instanceof FetchedBatch) ownership.input.batch = next.value;
      activeWork.begin(work);
      try {
        yield next.value;
        ownership.finish(work);
      } finally {
        ownership.input.batch = null;
        activeWork.end(work);
      }
    }
  } finally {
    await membership.leave();
    membership.throwIfFailed(); // A failure takes precedence over an abort reason.
  }
}
