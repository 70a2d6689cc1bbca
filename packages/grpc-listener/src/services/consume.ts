import { type Failure, failure, isFailure } from "@sordini/base";
import type {
  BrokerApi,
  Caller,
  CursorResult,
  FetchCursor,
  FetchedPartition,
  FetchPartition,
} from "@sordini/broker";
import type {
  clientService,
  ConsumedPartitionMessage,
  ReceivedRequestOf,
  ServerStream,
} from "@sordini/rpc";
import {
  consumeAnswersUnderWayMax,
  consumeCreditBytesMax,
  consumePartitionsMax,
  consumeResponseBytesMax,
  consumeUnderWayBytesMax,
  consumeWaitMsDefault,
  consumeWaitMsMax,
  consumeWaitMsMin,
} from "../limits.ts";
import { refuseWith } from "../translate/refuse.ts";
import { type FailedFields, type FailureFields, success } from "../translate/results.ts";

// One consume stream: a cursor of the core. While the client's credit lasts and it reads what it
// was sent, one round of the cursor is always under way, and what it brings is pushed. So a record
// costs one hop, and the long poll lives in one place, the core, for every kind of listener. Small
// answers do not wait until those before them have left, which takes a turn of the event loop or
// more; large ones do, or a client that does not read would pile them up.

type ConsumeStream = ServerStream<typeof clientService.consume>;
type ConsumeRequest = ReceivedRequestOf<typeof clientService.consume>;

/** One partition, in the form in which the core is asked for it. */
interface Assigned extends FetchPartition {
  readonly assignmentId: number;
}

export class ConsumeSession {
  readonly #failed: FailureFields;
  readonly #stream: ConsumeStream;
  readonly #cursor: FetchCursor<Assigned> | Failure;
  #isUnderWay = false;
  #creditBytes = 0;
  #minBytes = 1;
  #maxWaitMs = consumeWaitMsDefault;
  #bytesMax = consumeResponseBytesMax;
  /** Answers that the transport has not sent yet, and the bytes of batches in them. */
  #answersUnderWay = 0;
  #bytesUnderWay = 0;
  #open = true;

  constructor(
    {
      broker,
      failed,
    }: { readonly broker: Pick<BrokerApi, "openCursor">; readonly failed: FailureFields },
    stream: ConsumeStream,
    caller: Caller,
  ) {
    this.#failed = failed;
    this.#stream = stream;
    this.#cursor = broker.openCursor<Assigned>(caller);
    stream.on("data", (request) => this.#onRequest(request));
    stream.on("end", () => {
      this.#close();
      stream.end();
    });
    stream.on("error", () => this.#close());
    stream.on("cancelled", () => this.#close());
  }

  #onRequest(request: ConsumeRequest): void {
    if (!this.#open) return;
    const cursor = this.#cursor;
    if (isFailure<FetchCursor<Assigned>>(cursor)) {
      this.#refuse(cursor);
      return;
    }
    this.#creditBytes = Math.min(this.#creditBytes + request.creditBytes, consumeCreditBytesMax);
    this.#minBytes = request.minBytes || this.#minBytes;
    const waitMs = Math.min(request.maxWaitMs || this.#maxWaitMs, consumeWaitMsMax);
    this.#maxWaitMs = Math.max(waitMs, consumeWaitMsMin);
    this.#bytesMax = Math.min(request.maxBytes || this.#bytesMax, consumeResponseBytesMax);
    for (const ref of request.unassign) cursor.forget(ref);
    for (const { topicId, partition, leaderEpoch, assignmentId, offset } of request.assign) {
      const refusal = whyNotAnother(cursor);
      if (refusal !== null) {
        this.#refuse(failure("INVALID_REQUEST", refusal));
        return;
      }
      const place = { topicId, partition, leaderEpoch, assignmentId };
      cursor.assign({ ...place, offset, bytesMax: consumeResponseBytesMax });
    }
    this.#next(cursor);
  }

  #next(cursor: FetchCursor<Assigned>): void {
    if (!this.#open || this.#isUnderWay || this.#isBehind) return;
    if (this.#creditBytes <= 0 || cursor.size === 0) return;
    this.#isUnderWay = true;
    const round = {
      minBytes: this.#minBytes,
      maxWaitMs: this.#maxWaitMs,
      bytesMax: Math.min(this.#bytesMax, this.#creditBytes),
      isolation: "readCommitted",
    } as const;
    cursor.next(round, (results) => {
      this.#isUnderWay = false;
      if (!this.#open) return;
      if (results.length > 0) this.#push(cursor, results);
      this.#next(cursor);
    });
  }

  /** The client does not read, or not so fast. */
  get #isBehind(): boolean {
    if (this.#answersUnderWay >= consumeAnswersUnderWayMax) return true;
    return this.#bytesUnderWay >= consumeUnderWayBytesMax;
  }

  #push(cursor: FetchCursor<Assigned>, results: readonly CursorResult<Assigned>[]): void {
    let bytes = 0;
    const partitions = results.map(({ requested: asked, result }) => {
      if ("error" in result) return toFailed(asked, this.#failed(result));
      bytes += result.sizeBytes;
      return toConsumed(asked, result);
    });
    this.#creditBytes -= bytes;
    this.#bytesUnderWay += bytes;
    this.#answersUnderWay += 1;
    this.#stream.write({ partitions }, () => {
      this.#bytesUnderWay -= bytes;
      this.#answersUnderWay -= 1;
      cursor.sent(bytes);
      this.#next(cursor);
    });
  }

  #refuse(why: Failure): void {
    this.#close();
    refuseWith(this.#stream, why);
  }

  #close(): void {
    this.#open = false;
    if (!isFailure<FetchCursor<Assigned>>(this.#cursor)) this.#cursor.close();
  }
}

/** Null when one more partition is not too many. */
function whyNotAnother(cursor: FetchCursor<Assigned>): string | null {
  if (cursor.size >= consumePartitionsMax) {
    return `a consume stream holds at most ${consumePartitionsMax} partitions`;
  }
  if (cursor.hasCapacity) return null;
  return "this broker's readers hold as many partitions as they may; read fewer on this connection";
}

function toFailed(assigned: Assigned, failure: FailedFields): ConsumedPartitionMessage {
  const { topicId, partition, assignmentId } = assigned;
  const nothing = { highWatermark: -1, logStartOffset: -1, runs: [] };
  return { topicId, partition, assignmentId, ...failure, ...nothing };
}

function toConsumed(assigned: Assigned, fetched: FetchedPartition): ConsumedPartitionMessage {
  const { topicId, partition, assignmentId } = assigned;
  const { highWatermark, logStart, runs } = fetched;
  const place = { topicId, partition, assignmentId };
  return { ...place, ...success, highWatermark, logStartOffset: logStart, runs };
}
