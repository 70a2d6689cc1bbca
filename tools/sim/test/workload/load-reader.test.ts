import { isFailure } from "@sordini/base";
import { expect, test } from "vitest";
import { ClusterClient, type Location } from "../../src/workload/cluster-client.ts";
import { LoadReader } from "../../src/workload/load-reader.ts";
import { Recorder } from "../../src/workload/recorder.ts";
import { permanentTopic } from "../../src/workload/topics.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";

/** A client whose cached metadata a test can override. */
class OverridableClient extends ClusterClient {
  overrides: Partial<Location> = {};
  readonly invalidated: string[] = [];

  override locate(name: Parameters<ClusterClient["locate"]>[0]): Location | null {
    const location = super.locate(name);
    return location === null ? null : { ...location, ...this.overrides };
  }

  override invalidateMetadata(topic: string): void {
    this.invalidated.push(topic);
    super.invalidateMetadata(topic);
  }
}

test("a reader does not go back to the leader of an earlier epoch (KIP-320)", async () => {
  const small = await SmallCluster.started();
  // The client requests metadata from a random broker, so every broker must know the topic.
  const knowsTopic = (brokerId: number): boolean => {
    const topic = small.cluster.brokerAt(brokerId)?.metadata.topic(permanentTopic);
    return topic !== undefined && !isFailure(topic);
  };
  await small.until(() => small.cluster.brokerIds.every(knowsTopic));
  const client = new OverridableClient(small.cluster);
  const recorder = new Recorder(small.world);
  const name = { topic: permanentTopic, partition: 0 };
  const reader = new LoadReader({
    client,
    recorder,
    partitions: () => [name],
    name: "reader",
    rack: null,
  });
  const poll = async (): Promise<boolean | null> => {
    let polled: { readonly isAtEnd: boolean | null } | undefined;
    void reader.poll(name).then((isAtEnd) => (polled = { isAtEnd }));
    await small.until(() => polled !== undefined);
    return polled?.isAtEnd ?? null;
  };
  expect(await poll()).toBeNull();
  expect(await poll()).toBe(true);

  client.overrides = { leaderEpoch: -1 };
  expect(await poll()).toBeNull();
  expect(client.invalidated).toEqual([permanentTopic]);

  // The reader has refreshed its metadata in the meantime.
  client.overrides = {};
  expect(await poll()).toBe(true);
});
