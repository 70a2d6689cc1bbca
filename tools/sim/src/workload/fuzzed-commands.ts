import type { AdminCommand, ConfigResource } from "@sordini/metadata";
import type { Chance } from "@sordini/toolkit/chance";

/**
 * Returns a well-formed command with invalid values. The controller must reject it, so no model
 * tracks it. If it does produce a record, that record must be readable (B23).
 */
export function fuzzedCommand(chance: Chance): AdminCommand {
  const name = chance.pick(["", "1", "-5", "no such", "..", "x".repeat(300)]);
  const number = chance.pick([-5, -1, 0, 1.5, 2 ** 31, 2 ** 53]);
  switch (chance.pick(["configs", "configs", "create", "grow", "delete", "forget"] as const)) {
    case "configs": {
      // The type forbids these values, but a message can carry any string.
      const type = chance.pick(["BROKER", "", "topic:", "__proto__"]) as ConfigResource["type"];
      const change = { resource: { type, name }, key: "log.retention.ms", value: "1000000" };
      return { kind: "alterConfigs", changes: [change], validateOnly: false };
    }
    case "create": {
      const assignments = [{ partition: number, replicas: [number, -number] }];
      const sizes = { partitions: number, replicationFactor: number };
      // The suffix makes every name invalid, including "1".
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
