import { failure } from "@sordini/base";
import { expect, test } from "vitest";
import type { CallResult } from "../../src/network/call.ts";
import {
  ClusterClient,
  type Location,
  type PartitionName,
} from "../../src/workload/cluster-client.ts";
import { IdempotentProducer } from "../../src/workload/idempotent-producer.ts";
import { Recorder } from "../../src/workload/recorder.ts";
import { permanentTopic } from "../../src/workload/topics.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";

/** A client whose first batch is rejected with a sequence error. */
class RefusedClient extends ClusterClient {
  /** How many epochs ago the rejecting broker was the leader. */
  epochsAgo = 0;
  #isRefused = false;

  override locateMonotonic(name: PartitionName): Location | null {
    const location = super.locateMonotonic(name);
    if (location === null || this.#isRefused) return location;
    return { ...location, leaderEpoch: location.leaderEpoch - this.epochsAgo };
  }

  override request<T>(...args: Parameters<ClusterClient["request"]>): Promise<CallResult<T>> {
    if (args[1] !== "produce again" || this.#isRefused) {
      return super.request(...args) as Promise<CallResult<T>>;
    }
    this.#isRefused = true;
    const reply = failure("OUT_OF_ORDER_SEQUENCE_NUMBER", "sent sequence 14, expected 11") as T;
    return Promise.resolve({ outcome: "responded", reply });
  }
}

test.each([
  { leader: "the leader", epochsAgo: 0, ends: "refused" },
  { leader: "a deposed leader", epochsAgo: 1, ends: "acknowledged" },
])("a batch that $leader refuses is $ends", async ({ epochsAgo, ends }) => {
  const small = await SmallCluster.started();
  const client = new RefusedClient(small.cluster);
  client.epochsAgo = epochsAgo;
  const recorder = new Recorder(small.world);
  const partitions = () => [{ topic: permanentTopic, partition: 0 }];
  const load = { thinkMs: 1, recordsPerBatchMax: 1 };
  const producer = new IdempotentProducer({ client, recorder, partitions, ...load });
  producer.start();
  const ended = () => recorder.events.find(({ kind }) => kind !== "sent");
  await small.until(() => ended() !== undefined);
  producer.stop();
  expect(ended()).toMatchObject({ kind: ends, name: 0 });
});
