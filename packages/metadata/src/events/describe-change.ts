import { counted, quoted } from "@sordini/base";
import type { ClusterEvent } from "@sordini/model";
import { deltaOfRecords } from "../apply.ts";
import type { ConfigDelta, TopicDelta } from "../delta.ts";
import { configResourceKey } from "../image.ts";
import type { ConfigResource } from "../records.ts";
import { describeBroker } from "./brokers.ts";
import { byPrincipal, type CommittedChange } from "./committed-change.ts";
import { describePartition } from "./partitions.ts";

/**
 * Returns the events of a committed change, with causes before their effects. Only the active
 * controller knows the command behind a change, so each event appears once in the cluster.
 */
export function describeChange(change: CommittedChange): ClusterEvent[] {
  const { brokers, topics, configs } = deltaOfRecords(change, change.records);
  // The settings of a deleted topic disappear with it, which needs no events of its own.
  const changedConfigs = change.command.kind === "deleteTopics" ? [] : configs;
  return [
    ...brokers.flatMap((broker) => describeBroker(broker, change)),
    ...topics.flatMap((topic) => describeTopic(topic, change)),
    ...describeConfigs(changedConfigs, change),
  ];
}

function describeTopic(delta: TopicDelta, change: CommittedChange): ClusterEvent[] {
  const { name: topic, partitions } = delta;
  const by = byPrincipal(change);
  if (delta.change === "deleted") {
    return [{ type: "topic.deleted", topic, message: `Topic ${topic} was deleted${by}` }];
  }
  if (delta.change === "created") {
    const size = counted(partitions.length, "partition");
    const factor = partitions[0]?.after?.replicas.length;
    const message = `Topic ${topic} was created${by} with ${size} and replication factor ${factor}`;
    return [{ type: "topic.created", topic, message }];
  }
  const added = partitions.filter(({ before }) => before === null);
  if (added[0] !== undefined) {
    const from = added[0].partition;
    const message = `Topic ${topic} was expanded from ${from} to ${from + added.length} partitions`;
    return [{ type: "topic.expanded", topic, message: message + by }];
  }
  return partitions.flatMap(({ before, after }) =>
    before === null || after === null ? [] : describePartition({ topic, before, after }, change),
  );
}

/**
 * No setting that can be stored in the metadata is a secret. A password that a client sends for any
 * other key is refused, so it never becomes part of a change.
 */
function describeConfigs(deltas: readonly ConfigDelta[], change: CommittedChange): ClusterEvent[] {
  const byResource = Map.groupBy(deltas, ({ resource }) => configResourceKey(resource));
  return [...byResource.values()].map((configs) => {
    const { owner, ...fields } = ownerOf((configs[0] as ConfigDelta).resource);
    const verb = change.command.kind === "createTopics" ? "set" : "changed";
    const values = configs.map(describeValue).join(", ");
    const message = `The settings of ${owner} were ${verb}${byPrincipal(change)}: ${values}`;
    return { type: "config.changed", ...fields, message };
  });
}

function describeValue({ key, before, after }: ConfigDelta): string {
  const value = after === null ? `${key} reset` : `${key}=${quoted(after)}`;
  return before === null ? value : `${value} (was ${quoted(before)})`;
}

function ownerOf({ type, name }: ConfigResource) {
  if (type === "topic") return { owner: `topic ${name}`, topic: name };
  if (type === "group") return { owner: `group ${quoted(name)}`, group: name };
  if (name === "") return { owner: "the cluster" };
  return { owner: `broker ${name}`, broker: Number(name) };
}
