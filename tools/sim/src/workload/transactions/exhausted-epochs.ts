import { assert, ByteWriter, crc32c, type Offset, utf8Encode } from "@sordini/base";
import { coordinatorPartitionOf, transactionStateTopic } from "@sordini/broker";
import { topicByName } from "@sordini/metadata";
import { BatchBuilder, iterateBatches, type LocatedBatch } from "@sordini/records";
import type { ClusterClient } from "../cluster-client.ts";

/** The part of the broker's `LeaderReplica` that writes to the log. */
interface AppendingLeader {
  append(bytes: Uint8Array, batches: readonly LocatedBatch[]): Offset;
}

const lastEpoch = 32_766;
/** The controller never allocates ids as high as this within a run. */
const firstProducerId = 2 ** 40;

/**
 * Makes the ids look as if they had been in use for an hour, with only a few epochs left. Reaching
 * that state with real transactions would take a thousand times as long as a run. This appends the
 * records that they would have left in `__transaction_state`, and then restarts the coordinators,
 * which load them like any others. Call it before the first fault, and before the ids are used.
 */
export async function exhaustEpochs(
  client: ClusterClient,
  transactionalIds: readonly string[],
): Promise<void> {
  const { cluster, chance } = client;
  const coordinators = new Set<number>();
  for (const [index, transactionalId] of transactionalIds.entries()) {
    const batch = stateBatchOf(transactionalId, {
      producerId: firstProducerId + index,
      producerEpoch: lastEpoch - chance.between(0, 5),
      nowMs: client.process.wallMs(),
    });
    const { brokerId, view } = await until(client, () => leaderOf(client, transactionalId));
    assert("role" in view, "a replica view is the broker's partition");
    let end = Infinity;
    cluster.node(brokerId).process?.run(() => {
      end = (view.role as AppendingLeader).append(batch, [...iterateBatches(batch)]);
    });
    // If the leader changes first, the id may start at epoch 0, which does no harm.
    await until(client, () => view.replica.highWatermark >= end || view.replica.role !== "leader");
    coordinators.add(brokerId);
  }
  for (const brokerId of coordinators) {
    cluster.kill(cluster.node(brokerId));
    cluster.node(brokerId).start();
  }
}

async function until<T>(client: ClusterClient, find: () => T | false): Promise<T> {
  for (;;) {
    const found = find();
    if (found !== false) return found;
    await client.process.sleep(5);
  }
}

/** Returns the leader of the id's partition once it has a full ISR. */
function leaderOf({ cluster }: ClusterClient, transactionalId: string) {
  const partitions = topicByName(cluster.image, transactionStateTopic)?.partitions;
  const state = partitions?.get(coordinatorPartitionOf(transactionalId, partitions.size));
  if (state === undefined) return false;
  const view = [...(cluster.brokerAt(state.leader)?.replicas ?? [])].find(
    ({ name }) => name === `${transactionStateTopic}-${state.partition}`,
  );
  if (view?.replica.role !== "leader" || view.isBusy) return false;
  return view.replica.isr.length === state.replicas.length && { brokerId: state.leader, view };
}

/** Encodes an id in the state Empty, in version 0 of Kafka's format. */
function stateBatchOf(
  transactionalId: string,
  { producerId, producerEpoch, nowMs }: Record<"producerId" | "producerEpoch" | "nowMs", number>,
): Uint8Array {
  const name = utf8Encode(transactionalId);
  const key = new ByteWriter(64).int16(0).int16(name.length).raw(name).written;
  const [timeoutMs, empty, noPartitions, neverStarted] = [60_000, 0, -1, -1];
  const value = new ByteWriter(64).int16(0).int64(producerId).int16(producerEpoch);
  value.int32(timeoutMs).int8(empty).int32(noPartitions).int64(nowMs).int64(neverStarted);
  const builder = new BatchBuilder({ bytesMax: 1_000 });
  builder.append({ key, value: value.written }, nowMs);
  return builder.build({ crc32c });
}
