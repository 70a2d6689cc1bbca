import type { AdminCommand, ConfigResource } from "@sordini/metadata";
import type { Chance } from "../chance.ts";

/**
 * What no client of ours sends, and any program may: well-formed messages without sense. They must
 * be refused, so no model needs to know them; a record that comes of one must be readable (B23).
 */
export function wildCommand(chance: Chance): AdminCommand {
  const name = chance.pick(["", "1", "-5", "no such", "..", "x".repeat(300)]);
  const number = chance.pick([-5, -1, 0, 1.5, 2 ** 31, 2 ** 53]);
  switch (chance.pick(["configs", "configs", "create", "grow", "delete", "forget"] as const)) {
    case "configs": {
      // The types forbid such a word, and a message carries any.
      const type = chance.pick(["BROKER", "", "topic:", "__proto__"]) as ConfigResource["type"];
      const change = { resource: { type, name }, key: "log.retention.ms", value: "1000000" };
      return { kind: "alterConfigs", changes: [change], validateOnly: false };
    }
    case "create": {
      const assignments = [{ partition: number, replicas: [number, -number] }];
      const sizes = { partitions: number, replicationFactor: number };
      // "1" would be a good name.
      const topic = { ...sizes, name: `${name}!`, assignments, configs: [] };
      return { kind: "createTopics", topics: [topic], validateOnly: false };
    }
    case "grow": {
      const topics = [{ name, count: number, assignments: [] }];
      return { kind: "createPartitions", topics, validateOnly: false };
    }
    case "delete":
      return { kind: "deleteTopics", names: [name], topicIds: [name] };
    default:
      return { kind: "unregisterBroker", brokerId: number < 1 ? number : -number };
  }
}
