import { chunkBytesMax } from "@sordini/base";
import { cliFlags } from "@sordini/base/commands";
import { copyReaderOption, redriveGroupOf } from "@sordini/model";
import { isInternalTopic } from "@sordini/model/internal-topics";
import { NonRetriableError, SordiniError } from "../errors.ts";
import * as is from "../options/option-schemas.ts";
import { checkArray, checkTypes, invalid } from "../options/options.ts";
import { isTooLarge } from "../run/dead-letters.ts";
import type { ClientApi } from "../types/client.ts";
import type { ConsumedRecord, ConsumerOptions } from "../types/consumer.ts";
import type { TransactionalHandler } from "../types/group.ts";
import type { OutgoingRecord } from "../types/producer.ts";
import type { RedriveOptions, RedriveSource, RedriveSummary } from "../types/redrive.ts";
import { Copies } from "./copies.ts";
import { HandledLetters } from "./dead-jobs.ts";
import { destinationOf, type Origin } from "./origin.ts";

/** Bounds a summary, because the headers of dead letters can name any number of topics. */
const destinationsMax = 1_000;

/**
 * Counts the dead letters that `redrive` would send now, and changes nothing. It needs Read on the
 * dead-letter topic and Describe on the group `TOPIC.sordini-redrive`. It rejects like an `Admin`
 * call, and with `POLICY_VIOLATION` if the dead letters name too many topics or a compacted one, or
 * refer to a record that is gone. It does not stop at an unmatched letter, but counts it.
 */
export async function planRedrive(
  client: ClientApi,
  options: RedriveSource,
): Promise<RedriveSummary> {
  const { topic, signal, until } = options;
  const tally = new Tally(options);
  const admin = client.admin();
  const handled = new HandledLetters(admin);
  const copies = new Copies(admin, options);
  const [starts, committed] = await Promise.all([
    admin.listOffsets([topic], "earliest"),
    admin.listGroupOffsets(tally.group),
  ]);
  const resumed = new Map(
    committed.filter((each) => each.topic === topic).map((each) => [each.partition, each.offset]),
  );
  const sources = starts.map(({ partition }) => {
    return { topic, partition, from: resumed.get(partition) ?? ("earliest" as const) };
  });
  await using consumer = client.consumer(consumerOptions(options));
  for await (const letter of consumer.subscribe(sources, { signal })) {
    if (until?.aborted === true) return tally.summary({ isComplete: false });
    await options.onRecord?.(letter);
    if (await handled.has(letter)) continue;
    tally.add(letter, await decide(letter, copies, options));
  }
  return tally.summary({ isComplete: true });
}

/**
 * Copies dead letters back to their original topics and partitions, without the headers that
 * describe their failure, and with the current time, except that those of a Streams app keep their
 * original timestamp. It understands the headers of the SDK, Kafka's share groups, Kafka Connect
 * and Spring. It stops at the end that the topic had at its start, and deletes nothing. It
 * leaves out the jobs of a queue that have been retried or removed one by one.
 *
 * A copy is for the group that has failed its record. The SDK's other groups, queues and Streams
 * apps pass over it if it equals an original that they have had. The call stops at an unmatched
 * letter, whose copy would reach every group, unless `unmatched`, `allGroups` or `to` is set. If a
 * letter was too large to hold its record, the call reads that from the original topic.
 *
 * The copies are committed in transactions together with the offsets of the group
 * `TOPIC.sordini-redrive`. A later call therefore sends only what no earlier call has sent, even if
 * that was interrupted, and it fences a call that is still running. Delete the group to send all
 * dead letters again.
 *
 * Any producer to the dead-letter topic can forge headers, so the call is refused unless
 * `allowedTopics` or `to` names the destinations. It rejects with `INVALID_CONFIG` if they are
 * missing or internal. It rejects with `POLICY_VIOLATION` for a dead letter of any other topic, of
 * a compacted topic without `to`, or that is unmatched, and otherwise like a transactional
 * `Consumer.run`.
 *
 * It needs Read on the topic and the group, and Write on the destinations and on the transactional
 * id, which equals the group id. Without Read on a destination, its letters are unmatched.
 * Without DescribeConfigs on it, the call cannot tell that it is compacted.
 *
 * @example await redrive(client, { topic: "emails-failed", allowedTopics: ["emails"] });
 */
export async function redrive(client: ClientApi, options: RedriveOptions): Promise<RedriveSummary> {
  const { topic, signal, until } = options;
  const allowedTopics = allowedTopicsOf(options);
  const tally = new Tally(options);
  const { group } = tally;
  const copies = new Copies(client.admin(), options);
  const handled = new HandledLetters(client.admin());
  const onAssigned = () => handled.refresh();
  await using consumer = client.consumer({ ...consumerOptions(options), group, onAssigned });
  let isComplete = true;
  const send: TransactionalHandler<ConsumedRecord> = async (letter, { tx }) => {
    if (isComplete && until?.aborted === true) {
      isComplete = false;
      // Closing waits for this handler and commits its record, so it must not be awaited here.
      void consumer.close();
    }
    await options.onRecord?.(letter);
    if (await handled.has(letter)) return;
    const decision = await decide(letter, copies, options);
    const { copy, mismatch } = decision;
    if (copy !== null) {
      if (!allowedTopics.includes(copy.topic)) throw notAllowed(letter, copy);
      if (mismatch !== null && options.unmatched !== "allGroups") throw tooWide(letter, mismatch);
      tx.send(copy.topic, copy.record);
    }
    tally.add(letter, decision);
  };
  // A dead letter may fit its topic's size limit only when it is compressed.
  await consumer
    .run(topic, send, { transactionalId: group, producer: { compression: "gzip" }, signal })
    .catch(explainTooLarge);
  await handled.updateCounts();
  return tally.summary({ isComplete });
}

/** A record that barely fit its topic can exceed the limit once the redrive has added its mark. */
function explainTooLarge(error: unknown): never {
  if (!(error instanceof NonRetriableError) || !isTooLarge(error.cause)) throw error;
  const { topic } = error.cause as SordiniError;
  const message =
    `The copy of a dead letter is too large for topic "${topic}". A copy can be up to 1 kB ` +
    "larger than its original. Raise that topic's max.message.bytes, and redrive again.";
  throw new SordiniError("POLICY_VIOLATION", message, { topic, cause: error.cause });
}

function allowedTopicsOf({ topic, to, allowedTopics }: RedriveOptions): readonly string[] {
  const names = allowedTopics ?? (to === undefined ? null : [to]);
  if (!Array.isArray(names)) {
    throw invalid(
      `Name the destinations of the dead letters in "${topic}", because their headers can be ` +
        "forged. Pass an array as allowedTopics, or one topic as to. planRedrive lists them.",
    );
  }
  for (const name of names) refuseInternal(name);
  return names;
}

function refuseInternal(topic: string): void {
  if (!isInternalTopic(topic)) return;
  throw invalid(`Cannot redrive to the internal topic "${topic}". Name an application's topic.`);
}

function consumerOptions({ topic, maxDecompressedBytes }: RedriveSource): ConsumerOptions {
  const internal = { [copyReaderOption]: { group: redriveGroupOf(topic) } };
  return {
    ...internal,
    from: "earliest",
    outOfRange: "earliest",
    stopAtEnd: true,
    fetchBytes: 4 * chunkBytesMax,
    ...(maxDecompressedBytes === undefined ? {} : { maxDecompressedBytes }),
  };
}

/** What a redrive does with one dead letter. */
interface Decision {
  /** Null if the letter is skipped. `group` is null if the copy is for all groups. */
  readonly copy: {
    readonly topic: string;
    readonly group: string | null;
    readonly record: OutgoingRecord;
  } | null;
  /** Why the letter is unmatched, or null if it is not. */
  readonly mismatch: string | null;
}

async function decide(
  stored: ConsumedRecord,
  copies: Copies,
  options: RedriveSource,
): Promise<Decision> {
  const skipsUnmatched = options.unmatched === "skip";
  const letter = await copies.complete(stored);
  if (letter === null) {
    if (!skipsUnmatched) throw lacksRecord(stored);
    return { copy: null, mismatch: "lacks its record" };
  }
  const destination = destinationOf(letter, options);
  if (destination === null) return { copy: null, mismatch: null };
  if (await copies.isRefused(destination)) throw toCompacted(stored, destination);
  const { record, group, mismatch } = await copies.make(letter, destination);
  if (mismatch !== null && skipsUnmatched) return { copy: null, mismatch };
  return { copy: { topic: destination.topic, group, record }, mismatch };
}

const skipAdvice =
  `To skip every unmatched letter for good, add ${cliFlags({ "skip-unmatched": true })} ` +
  '(unmatched: "skip" in the SDK).';

function tooWide(letter: ConsumedRecord, mismatch: string): SordiniError {
  return refusal(
    letter,
    `${mismatch}, so its copy would reach every group. To allow that for such letters, add ` +
      `${cliFlags({ yes: true })} (unmatched: "allGroups" in the SDK). ${skipAdvice}`,
  );
}

function lacksRecord(letter: ConsumedRecord): SordiniError {
  return refusal(
    letter,
    "holds only a reference to its record, which must still exist and be readable, and can " +
      `return only to its original topic. The letter counts as unmatched. ${skipAdvice}`,
  );
}

function toCompacted(letter: ConsumedRecord, destination: Origin): SordiniError {
  const problem =
    `belongs to the compacted topic "${destination.topic}", where a copy would replace the newer ` +
    "value of its key, or bring back a deleted key. With --to (to in the SDK), all letters go to " +
    "one topic of your choice, which may be this one if you accept that.";
  return refusal(letter, `${problem} ${skipTopicAdvice(destination.topic)}`);
}

function notAllowed(letter: ConsumedRecord, { topic }: Pick<Origin, "topic">): SordiniError {
  const problem = `belongs to topic "${topic}", which was not allowed.`;
  return refusal(letter, `${problem} Allow that topic if you expect it. ${skipTopicAdvice(topic)}`);
}

function skipTopicAdvice(skip: string): string {
  const flags = cliFlags({ skip });
  return `To skip that topic's letters for good, add ${flags} (skippedTopics in the SDK).`;
}

function refusal({ topic, partition, offset }: ConsumedRecord, problem: string): SordiniError {
  const message = `The dead letter at offset ${offset} of ${topic}-${partition} ${problem}`;
  return new SordiniError("POLICY_VIOLATION", message, { topic, partition });
}

/** Counts dead letters by destination. */
class Tally {
  readonly group: string;
  readonly #counts = new Map<string, number>();
  /** Keyed by topic and group. */
  readonly #groups = new Map<string, { group: string; topic: string; count: number }>();
  /** The last counted offset of each partition. An aborted transaction repeats its records. */
  readonly #lastOffsets = new Map<number, number>();
  #skipped = 0;
  #unmatched = 0;

  constructor({ topic, to, skippedTopics, unmatched }: RedriveSource) {
    checkTypes({ unmatched }, { unmatched: is.oneOf(["allGroups", "skip"]) });
    if (skippedTopics !== undefined) checkArray(skippedTopics, "topics to skip");
    if (to === topic) throw invalid(`Cannot redrive the topic "${topic}" to itself`);
    if (to !== undefined) refuseInternal(to);
    this.group = redriveGroupOf(topic);
  }

  add(
    { topic, partition, offset }: ConsumedRecord,
    { copy: destination, mismatch }: Decision,
  ): void {
    if (offset <= (this.#lastOffsets.get(partition) ?? -1)) return;
    this.#lastOffsets.set(partition, offset);
    if (mismatch !== null) this.#unmatched++;
    else if (destination === null) this.#skipped++;
    if (destination === null) return;
    this.#counts.set(destination.topic, (this.#counts.get(destination.topic) ?? 0) + 1);
    if (destination.group !== null) {
      const key = `${destination.topic} ${destination.group}`;
      const count = (this.#groups.get(key)?.count ?? 0) + 1;
      this.#groups.set(key, { group: destination.group, topic: destination.topic, count });
    }
    if (Math.max(this.#counts.size, this.#groups.size) <= destinationsMax) return;
    const message = `The dead letters in "${topic}" name over ${destinationsMax} topics or groups`;
    throw new SordiniError("POLICY_VIOLATION", message, { topic });
  }

  summary({ isComplete }: { readonly isComplete: boolean }): RedriveSummary {
    const destinations = [...this.#counts.keys()]
      .sort()
      .map((topic) => ({ topic, count: this.#counts.get(topic) ?? 0 }));
    const groups = [...this.#groups].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, each]) => each);
    const counts = { skipped: this.#skipped, unmatched: this.#unmatched };
    return { group: this.group, destinations, groups, ...counts, isComplete };
  }
}
