import { sleep } from "@sordini/base";
import type { ClientApi, Isolation } from "@sordini/client";
import { readsEveryCopy } from "@sordini/model";
import { systemTimers } from "@sordini/platform/system";

/** How long the transactions that are open at the start get to end. */
const transactionWaitMs = 3_000;
const pollMs = 100;

interface Source {
  readonly client: ClientApi;
  readonly topic: string;
  readonly signal: AbortSignal;
}

/** Where an export that exits at the end stops in one partition. */
export interface CommittedEnd {
  readonly partition: number;
  readonly end: number;
  /** The log's end at the start. It is above `end` if a transaction is still open. */
  readonly logEnd: number;
  /** Whether records between the two may have been committed. */
  readonly mayHideCommitted: boolean;
}

/** Returns, for each partition, the offset up to which the present records can be exported. */
export async function findCommittedEnds(source: Source): Promise<CommittedEnd[]> {
  const logEnds = await endsOf(source, "read_uncommitted");
  let stableEnds = await endsOf(source, "read_committed");
  const isOpen = ([partition, logEnd]: [number, number]) =>
    (stableEnds.get(partition) ?? 0) < logEnd;
  const deadlineMs = performance.now() + transactionWaitMs;
  while ([...logEnds].some(isOpen) && performance.now() < deadlineMs) {
    await sleep(systemTimers, pollMs, source.signal);
    source.signal.throwIfAborted();
    stableEnds = await endsOf(source, "read_committed");
  }
  const ends: CommittedEnd[] = [];
  for (const [partition, logEnd] of logEnds) {
    const range = { partition, end: Math.min(logEnd, stableEnds.get(partition) ?? 0), logEnd };
    const mayHideCommitted = range.end < logEnd && (await hasOtherWriters(source, range));
    ends.push({ ...range, mayHideCommitted });
  }
  return ends;
}

async function endsOf({ client, topic }: Source, isolation: Isolation) {
  const listed = await client.admin().listOffsets([topic], "latest", { isolation });
  return new Map(listed.map(({ partition, offset }) => [partition, offset ?? 0]));
}

/** Returns whether the range has records outside the open transaction with which it begins. */
async function hasOtherWriters(
  { client, topic, signal }: Source,
  { partition, end, logEnd }: Omit<CommittedEnd, "mayHideCommitted">,
): Promise<boolean> {
  const options = { ...readsEveryCopy, isolation: "read_uncommitted", stopAtEnd: true } as const;
  await using consumer = client.consumer(options);
  let openProducerId: number | null = null;
  for await (const batch of consumer.batches({ topic, partition, from: end }, { signal })) {
    if (batch.firstOffset >= logEnd) break;
    openProducerId ??= batch.transactionalProducerId;
    if (openProducerId === null || batch.transactionalProducerId !== openProducerId) return true;
  }
  return false;
}
