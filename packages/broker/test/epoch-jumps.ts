import { emptyImage, type Image, imageToRecords, type MetadataRecord } from "@sordini/metadata";
import type { TestCluster } from "./cluster.ts";

/** Returns the metadata as it would be after `count` more elections and broker registrations. */
export function afterElections(image: Image, count: number): MetadataRecord[] {
  const records = imageToRecords(image).map((record) => {
    if (record.kind !== "partition") return record;
    const leaderEpoch = record.leaderEpoch + count;
    return { ...record, leaderEpoch, partitionEpoch: record.partitionEpoch + count };
  });
  const lastBrokerEpoch = image.lastBrokerEpoch + count;
  return [...records, { kind: "brokerEpochGiven", v: 1, lastBrokerEpoch }];
}

/**
 * Returns the metadata as a quorum recovery leaves it. The real gap is much larger, but brokers
 * must not depend on its size.
 */
export function afterQuorumRecovery(salvaged: Image, gap = 100): MetadataRecord[] {
  return afterElections(salvaged, gap).map((record) => {
    if (record.kind === "objectStoreSet" && record.state !== null) {
      return { ...record, state: { ...record.state, isRecovered: true } };
    }
    return record.kind === "partition"
      ? { ...record, quorumRecoveryEpoch: record.leaderEpoch }
      : record;
  });
}

/** All brokers must be down. */
export function raiseEpochs({ controller }: TestCluster, count: number): void {
  const records = afterElections(controller.image, count);
  controller.image = emptyImage;
  controller.entries.length = 0;
  controller.commit(records);
}

export async function restartWithRaisedEpochs(cluster: TestCluster, count: number): Promise<void> {
  await cluster.shutdown(1);
  await cluster.time.advance(10);
  raiseEpochs(cluster, count);
  await cluster.startBroker(1);
  await cluster.time.advance(500);
}
