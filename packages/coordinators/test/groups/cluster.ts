import { emptyImage, type Image, replay, topicByName } from "@sordini/metadata";

/** Returns a valid Kafka UUID in which the name is still readable. */
export function uuidOf(name: string): string {
  return (
    name
      .replaceAll(/[^\w-]/g, "_")
      .slice(0, 21)
      .padEnd(21, "_") + "A"
  );
}

/** Adds a topic whose partition `i` is on brokers `i` and `i + 1`, modulo three. */
export function withTopic(
  cluster: Image,
  name: string,
  { partitions, topicId = uuidOf(name) }: { partitions: number; topicId?: string },
): Image {
  let image = replay(cluster, { kind: "topic", v: 1, topicId, name, internal: false });
  for (let partition = 0; partition < partitions; partition += 1) {
    image = withPartition(image, topicId, partition);
  }
  return image;
}

export function withPartition(cluster: Image, topicId: string, partition: number): Image {
  const replicas = [partition % 3, (partition + 1) % 3];
  return replay(cluster, {
    kind: "partition",
    v: 1,
    topicId,
    partition,
    replicas,
    isr: replicas.toSorted((a, b) => a - b),
    leader: replicas[0] as number,
    leaderEpoch: 0,
    partitionEpoch: 0,
  });
}

export function withoutTopic(cluster: Image, name: string): Image {
  const topicId = topicByName(cluster, name)?.topicId ?? "";
  return replay(cluster, { kind: "topicRemoved", v: 1, topicId });
}

export const smallCluster: Image = withTopic(
  withTopic(emptyImage, "flights", { partitions: 4 }),
  "trains",
  { partitions: 2 },
);
