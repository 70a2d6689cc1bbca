import type { Offset } from "@sordini/base";
import { apis } from "@sordini/wire";
import { InvariantViolation } from "../../checkers/cluster-view.ts";
import type { PartitionName } from "../cluster-client.ts";
import { fetchCommitted } from "./committed-reader.ts";
import { type CoordinatorKey, groupKeyType, type KafkaClient } from "./kafka-client.ts";
import type { KafkaProducer } from "./kafka-producer.ts";
import type { Application } from "./kafka-service.ts";
import type { Ledger, LedgerEntry } from "./ledger.ts";
import { inputPartitions, outputTopic, writtenPartitions } from "./transaction-topics.ts";

/** The group whose offsets say how much of the input topic has been copied. */
export const copierGroup: CoordinatorKey = { keyType: groupKeyType, key: "copiers" };

/** A consumer that the group has removed. Its offsets must be refused (KIP-447). */
const formerMember = { memberId: "removed", generationId: 1 };

/** Writes a few batches to a few partitions in each transaction. */
export class Writer implements Application {
  readonly #producer: KafkaProducer;
  readonly #kafka: KafkaClient;

  constructor(producer: KafkaProducer, kafka: KafkaClient) {
    this.#producer = producer;
    this.#kafka = kafka;
  }

  async fill(transaction: LedgerEntry): Promise<boolean> {
    const { chance, cluster, process } = this.#kafka.client;
    const some = <T>(create: () => T) => Array.from({ length: chance.between(1, 2) }, create);
    for (let left = chance.between(1, 4); left > 0; left--) {
      const partition = chance.pick(writtenPartitions(cluster.shape));
      const newWrite = () => transaction.newWrite(partition, { isOverwrite: chance.isHit(0.5) });
      if (chance.isHit(cluster.shape.abandonedSendFraction ?? 0.04)) {
        // The abort races with the batch and its verification (B49).
        await this.#producer.sendAndGiveUp(partition, some(newWrite));
        await process.sleep(chance.within(0, 20));
        return false;
      }
      const batches = some(() => some(newWrite));
      if (!(await this.#producer.send(partition, batches))) return false;
      if (chance.isHit(0.3)) await process.sleep(chance.within(0, 120));
    }
    return true;
  }
}

/**
 * Copies input records to the output topic, and commits the input's offset in the same transaction.
 * It assigns all partitions to itself, so only its transactional id fences it.
 */
export class Copier implements Application {
  readonly #producer: KafkaProducer;
  readonly #kafka: KafkaClient;
  readonly #ledger: Ledger;
  /** The position in each input partition. It is fetched again unless the last commit succeeded. */
  readonly #positions = new Map<PartitionName, Offset>();
  #sent: readonly [PartitionName, Offset] | null = null;

  constructor(producer: KafkaProducer, kafka: KafkaClient, ledger: Ledger) {
    this.#producer = producer;
    this.#kafka = kafka;
    this.#ledger = ledger;
  }

  async fill(): Promise<boolean> {
    const { chance } = this.#kafka.client;
    const input = chance.pick(inputPartitions);
    const from = this.#positions.get(input) ?? (await fetchStableOffset(this.#kafka, input));
    this.#positions.delete(input);
    if (from === null) return false;
    const bytesMax = chance.pick([1, 500, 100_000]);
    const read = await fetchCommitted(this.#kafka, { ...input, from, bytesMax });
    if (read === null) return false;
    this.#ledger.reads.push(read);
    const copies = read.records.map(({ value }) => ({ value, offset: null }));
    const output = { topic: outputTopic, partition: input.partition };
    if (copies.length > 0 && !(await this.#producer.send(output, [copies]))) return false;
    this.#sent = [input, read.to];
    const position = { ...input, offset: read.to };
    if (chance.isHit(0.95)) return this.#producer.sendOffset(copierGroup, position);
    if (!(await this.#producer.sendOffset(copierGroup, position, formerMember))) return false;
    throw new InvariantViolation("I36", "a consumer that is no longer a member has sent offsets");
  }

  /** Often fetches the offset again, as a consumer does after a rebalance (KIP-447). */
  onCommitted(): void {
    if (this.#sent !== null && this.#kafka.client.chance.isHit(0.5)) {
      this.#positions.set(...this.#sent);
    }
  }
}

/** Returns the copiers' offset, or 0 if there is none. Returns null after an error. */
export async function fetchStableOffset(
  kafka: KafkaClient,
  { topic: name, partition }: PartitionName,
): Promise<Offset | null> {
  const topics = [{ name, partitionIndexes: [partition] }];
  const body = { groupId: copierGroup.key, topics, requireStable: true };
  const reply = await kafka.sendToCoordinator(
    copierGroup,
    { api: apis.offsetFetch, version: 7, body },
    (response) => response.errorCode || response.topics[0]?.partitions[0]?.errorCode,
  );
  if (reply?.error === "UNSTABLE_OFFSET_COMMIT")
    kafka.client.cluster.counts.add("unstable offsets");
  if (reply?.error !== "NONE") return null;
  return Math.max(0, reply.response.topics[0]?.partitions[0]?.committedOffset ?? 0);
}
