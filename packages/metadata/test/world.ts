import { assert, isFailure, type NodeId, Prng } from "@sordini/base";
import {
  applyBatch,
  type BrokerMode,
  type Command,
  type ConfigResource,
  decodeRecords,
  describeConfigs,
  emptyImage,
  encodeRecords,
  type Image,
  imageToRecords,
  type IsrChange,
  type PlanContext,
  partitionOf,
  partitionsIn,
  plan,
  reassignmentsOf,
  type ReplicaAssignment,
  topicByName,
} from "../src/index.ts";
import { checkImage, checkStep } from "./invariants.ts";
import { renderDelta, renderRecord, renderReply, renderTopic } from "./render.ts";
import type { ScriptCommand } from "./script.ts";

type Verb = (world: World, command: ScriptCommand) => string;

/** A controller without Raft, in which every plan commits immediately. It runs golden scripts. */
export class World {
  image: Image = emptyImage;
  context: PlanContext = {
    rng: new Prng(7),
    staticConfigs: new Map([["default.replication.factor", "3"]]),
  };
  /** Topic ids by name. Deleted topics stay here, as in a client with stale metadata. */
  readonly topicIds = new Map<string, string>();

  run(command: ScriptCommand): string {
    const verb = verbs[command.verb];
    assert(verb !== undefined, `no command ${command.verb}`);
    return verb(this, command);
  }

  submit(command: Command): string {
    return this.commit(plan(this.image, command, this.context));
  }

  commit(planned: ReturnType<typeof plan>): string {
    if (isFailure(planned)) return `${planned.error}: ${planned.message}`;
    const before = this.image;
    const { image, delta } = applyBatch(before, decodeRecords(encodeRecords(planned.records)));
    checkImage(image);
    checkStep(before, image);
    this.image = image;
    for (const topic of image.topics.values()) this.topicIds.set(topic.name, topic.topicId);
    const known = (topicId: string) => (image.topics.has(topicId) ? image : before);
    const lines = [
      ...planned.records.map(
        (record) =>
          `+ ${renderRecord(record, "topicId" in record ? known(record.topicId) : image)}`,
      ),
      ...renderReply(planned.reply),
      ...renderDelta(delta, image),
    ];
    return lines.join("\n") || "nothing to do";
  }

  epochOf(brokerId: NodeId, { options }: ScriptCommand): number {
    const given = options.get("epoch");
    return given === undefined
      ? (this.image.brokers.get(brokerId)?.brokerEpoch ?? 0)
      : Number(given);
  }

  /** Returns the sender's identity. It is the registered one unless the script overrides it. */
  process(brokerId: NodeId, command: ScriptCommand) {
    const given = command.options.get("process");
    const known = this.image.brokers.get(brokerId)?.incarnationId ?? uuidOf("unknown");
    const incarnationId = given === undefined ? known : uuidOf(given);
    return { brokerId, brokerEpoch: this.epochOf(brokerId, command), incarnationId };
  }
}

const verbs: Readonly<Record<string, Verb>> = {
  defaults(world, { options }) {
    const staticConfigs = new Map([["default.replication.factor", "3"], ...options]);
    world.context = { ...world.context, staticConfigs };
    return "ok";
  },
  brokers(world, { words, options }) {
    const racks = options.get("racks")?.split(",");
    for (const [i, word] of words.entries()) {
      world.submit(registration(Number(word), new Map([...options, ["rack", racks?.[i] ?? ""]])));
      const brokerEpoch = world.image.lastBrokerEpoch;
      world.submit({ kind: "unfenceBroker", brokerId: Number(word), brokerEpoch });
    }
    return `${world.image.brokers.size} live`;
  },
  register(world, { words, options }) {
    return world.submit(registration(Number(words[0]), options));
  },
  fence: (world, command) => submitForBroker(world, command, "fenceBroker"),
  unfence: (world, command) => submitForBroker(world, command, "unfenceBroker"),
  shutdown: (world, command) => submitForBroker(world, command, "shutDownBroker"),
  unregister: (world, { words }) =>
    world.submit({ kind: "unregisterBroker", brokerId: Number(words[0]) }),
  /** All replicas report equal logs, and the controller holds the elections that these allow. */
  report(world) {
    const reports = world.image.brokers.values().map(({ brokerId, brokerEpoch }) => {
      const log = { brokerId, logStart: 0, logEnd: 1, epochs: [{ epoch: 0, start: 0 }] };
      return [brokerId, { brokerEpoch, log }] as const;
    });
    world.context = { ...world.context, reportedLogs: () => new Map(reports) };
    const partitions = partitionsIn(world.image, world.image.imbalancedPartitions);
    return world.submit({ kind: "electByLogs", partitions });
  },
  confirm: (world) =>
    world.submit({ kind: "confirmMoves", partitions: reassignmentsOf(world.image) }),
  finalize: (world, { words }) =>
    world.submit({
      kind: "updateFeatures",
      validateOnly: false,
      metadataVersion: Number(words[0]),
    }),
  features(world, { words, options }) {
    const [metadata, transaction] = [options.get("metadata"), options.get("transaction")];
    const allowsDowngrade = words.includes("downgrade");
    return world.submit({
      kind: "updateFeatures",
      metadataVersion: metadata === undefined ? undefined : Number(metadata),
      transactionVersion:
        transaction === undefined ? undefined : { level: Number(transaction), allowsDowngrade },
      validateOnly: words.includes("validate"),
    });
  },
  create(world, { words, options }) {
    const names = words.filter((word) => word !== "validate");
    const assignments = parseAssignments(options.get("assign"));
    const numbers = new Set(["partitions", "rf", "assign"]);
    const configs = [...options]
      .filter(([key]) => !numbers.has(key))
      .map(([key, value]) => ({ key, value }));
    const topic = {
      partitions: Number(options.get("partitions") ?? -1),
      replicationFactor: Number(options.get("rf") ?? -1),
      assignments,
      configs,
    };
    return world.submit({
      kind: "createTopics",
      topics: names.map((name) => ({ name: name === "''" ? "" : name, ...topic })),
      validateOnly: words.includes("validate"),
    });
  },
  delete(world, { words }) {
    const ids = words.filter((word) => word.startsWith("id:"));
    return world.submit({
      kind: "deleteTopics",
      names: words.filter((word) => !word.startsWith("id:")),
      topicIds: ids.map((word) => world.topicIds.get(word.slice(3)) ?? word.slice(3)),
    });
  },
  grow(world, { words, options }) {
    const names = words.filter((word) => word !== "validate");
    const count = Number(options.get("to"));
    const assignments = parseAssignments(options.get("assign"));
    return world.submit({
      kind: "createPartitions",
      topics: names.map((name) => ({ name, count, assignments })),
      validateOnly: words.includes("validate"),
    });
  },
  config(world, { words, options }) {
    const [type = "", name = ""] = (words[0] ?? "").split(":");
    const resource = { type, name } as ConfigResource;
    const items = words.includes("append") ? "append" : "subtract";
    const isEdit = words.includes(items);
    return world.submit({
      kind: "alterConfigs",
      changes: [...options].map(([key, value]) => ({
        resource,
        key,
        value: value || null,
        ...(isEdit ? { items } : {}),
      })),
      replaced: words.includes("replace") ? [resource] : [],
      validateOnly: words.includes("validate"),
    });
  },
  describe(world, { words, options }) {
    const [type = "", name = ""] = (words[0] ?? "").split(":");
    const resource = { type, name } as ConfigResource;
    const brokerId = type === "broker" ? { brokerId: Number(name) } : {};
    const shown = describeConfigs(world.image, resource, { ...world.context, ...brokerId });
    const all = options.get("all") === "yes";
    const lines = shown
      .filter(({ source }) => all || source !== "default")
      .map(({ key, value, synonyms, isReadOnly }) => {
        const given = synonyms.map((each) => `${each.source} ${each.key}=${each.value}`);
        return `${key} = ${value} (${given.join(", ") || "none"})${isReadOnly ? " read-only" : ""}`;
      });
    return lines.join("\n") || "nothing is set";
  },
  alter(world, command) {
    const { words, options } = command;
    const brokerId = Number(words[0]);
    const changes = words.slice(1).map((word) => isrChange(world, word, options));
    return world.submit({ kind: "alterPartition", ...world.process(brokerId, command), changes });
  },
  elect(world, { words }) {
    const partitions = words.slice(1).map(parsePartition);
    return world.submit({
      kind: "electLeaders",
      election: words[0] === "unclean" ? "unclean" : "preferred",
      partitions: partitions.length > 0 ? partitions : null,
    });
  },
  // Without "to", the command cancels the moves.
  move(world, { words, options }) {
    const replicas = options.get("to")?.split(",").filter(Boolean).map(Number) ?? null;
    const epoch = options.get("partitionEpoch");
    const expected = epoch === undefined ? {} : { expectedPartitionEpoch: Number(epoch) };
    const partitions = words.filter((word) => word.includes("-")).map(parsePartition);
    return world.submit({
      kind: "alterReassignments",
      partitions: partitions.map((each) => ({ ...each, replicas, ...expected })),
      allowReplicationFactorChange: !words.includes("fixed"),
      validateOnly: words.includes("validate"),
    });
  },
  factor: (world, { words, options }) =>
    world.submit({
      kind: "alterReplicationFactor",
      topic: words[0] ?? "",
      replicationFactor: Number(options.get("to")),
      validateOnly: words.includes("validate"),
    }),
  mode: (world, { words }) =>
    world.submit({
      kind: "setBrokerMode",
      brokerId: Number(words[0]),
      mode: words[1] as BrokerMode,
      validateOnly: words.includes("validate"),
    }),
  "producer-ids"(world, command) {
    const process = world.process(Number(command.words[0]), command);
    return world.submit({ kind: "allocateProducerIds", ...process });
  },
  table(world, { words }) {
    const topic = topicByName(world.image, words[0] ?? "");
    return topic === undefined ? "no such topic" : renderTopic(topic).join("\n");
  },
  // Simulates a new node that loads the state from a snapshot.
  reload(world) {
    const records = imageToRecords(world.image);
    world.image = applyBatch(emptyImage, records).image;
    return `${records.length} records`;
  },
};

function submitForBroker(
  world: World,
  command: ScriptCommand,
  kind: "fenceBroker" | "unfenceBroker" | "shutDownBroker",
): string {
  const brokerId = Number(command.words[0]);
  return world.submit({ kind, brokerId, brokerEpoch: world.epochOf(brokerId, command) });
}

/** Returns a valid uuid that starts with `name`. */
export function uuidOf(name: string): string {
  return name.padEnd(22, "A");
}

function registration(brokerId: NodeId, options: ReadonlyMap<string, string>): Command {
  return {
    kind: "registerBroker",
    brokerId,
    incarnationId: uuidOf(options.get("process") ?? `first-of-${brokerId}-`),
    directoryIds: [uuidOf(options.get("directory") ?? `disk-of-${brokerId}-`)],
    endpoints: [{ listener: "GRPC", host: `host-${brokerId}`, port: 9094 }],
    rack: options.get("rack") || null,
    hostId: options.get("host"),
    wasCleanShutdown: options.get("clean") === "yes",
    supportedLevel: Number(options.get("level") ?? 1),
  };
}

/** Parses assignments such as "0:1,2;1:2,3". */
function parseAssignments(text = ""): readonly ReplicaAssignment[] {
  const parts = text === "" ? [] : text.split(";");
  return parts.map((part) => {
    const [partition, replicas = ""] = part.split(":");
    const ids = replicas === "" ? [] : replicas.split(",").map(Number);
    return { partition: Number(partition), replicas: ids };
  });
}

function parsePartition(text: string): { topic: string; partition: number } {
  const dash = text.lastIndexOf("-");
  return { topic: text.slice(0, dash), partition: Number(text.slice(dash + 1)) };
}

/** Parses "flights-0" with isr=1,2@7. Omitted epochs are taken from the current image. */
function isrChange(world: World, word: string, options: ReadonlyMap<string, string>): IsrChange {
  const { topic, partition } = parsePartition(word);
  const topicId = world.topicIds.get(topic) ?? uuidOf(topic);
  const now = partitionOf(world.image, { topicId, partition });
  const members = options.get("isr")?.split(",").filter(Boolean) ?? [];
  return {
    topicId,
    partition,
    leaderEpoch: Number(options.get("leaderEpoch") ?? now?.leaderEpoch ?? 0),
    partitionEpoch: Number(options.get("partitionEpoch") ?? now?.partitionEpoch ?? 0),
    isr: members.map((member) => {
      const [id, epoch] = member.split("@").map(Number);
      const brokerId = id as number;
      const current = world.image.brokers.get(brokerId)?.brokerEpoch ?? 0;
      return { brokerId, brokerEpoch: epoch ?? current };
    }),
  };
}
