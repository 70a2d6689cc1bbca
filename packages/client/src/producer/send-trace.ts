import type { RecordContent } from "@sordini/records";
import { sendChannel, Trace } from "../runtime/channels.ts";
import type { SendEvent } from "../types/diagnostics.ts";
import type { OnDelivery, RecordMetadata } from "../types/producer.ts";

/** Publishes the events of one record on `sordini:send`. Creating it publishes `start`. */
export class SendTrace extends Trace<SendEvent> {
  constructor(event: Pick<SendEvent, "topic" | "record" | "transactionalId">) {
    super(sendChannel, { ...event, addedHeaders: {} });
  }

  /** Returns `content` with the headers that subscribers have added. */
  withAddedHeaders(content: RecordContent): RecordContent {
    // A subscriber's mistake must not fail the record, so values of other types are left out.
    const added = Object.entries(this.event.addedHeaders)
      .filter(([, value]) => typeof value === "string")
      .map(([key, value]) => ({ key, value }));
    if (added.length === 0) return content;
    const own = content.headers?.filter(({ key }) => !added.some((header) => header.key === key));
    return { ...content, headers: [...(own ?? []), ...added] };
  }

  /** Ends the trace when `sent` settles, and returns a promise that settles in the same way. */
  async endAfter(sent: Promise<RecordMetadata>): Promise<RecordMetadata> {
    try {
      const result = await sent;
      this.end({ result });
      return result;
    } catch (error) {
      this.end({ error });
      throw error;
    }
  }

  /** Returns a callback that ends the trace and then calls `onDelivery`. */
  endBefore(onDelivery: OnDelivery): OnDelivery {
    return (error, result, leaderEpoch) => {
      this.end(error === null ? { result } : { error });
      onDelivery(error, result, leaderEpoch);
    };
  }
}
