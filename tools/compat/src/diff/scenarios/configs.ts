import { apis } from "@sordini/wire";
import {
  awaitMetadata,
  configList,
  createTopic,
  describeConfigsRequest,
  newTopic,
  resourceTypes,
  topicResource,
} from "../fixtures.ts";
import type { Scenario } from "../session.ts";

const operations = { set: 0, delete: 1, append: 2, subtract: 3 };
const sordiniOnly = new Set(["sordini.durability", "message.downconversion.enable"]);

/** The defaults of topic configs, the values that they accept, and operations on lists. */
export const topicConfigs: Scenario = {
  name: "topic-configs",
  async run(session) {
    const topic = await createTopic(session);
    const all = { ...describeConfigsRequest(topic, null), includeSynonyms: true };
    const defaults = await session.compare(apis.describeConfigs, "defaults", all);
    const keys = (defaults?.results[0]?.configs ?? [])
      .map(({ name }) => name)
      .filter((name) => !sordiniOnly.has(name));
    const validate = (label: string, configs: readonly { name: string; value: string }[]) => {
      const topics = configs.map((config) => {
        return { ...newTopic(session.names.create(config.name)), configs: [config] };
      });
      const request = { topics, validateOnly: true };
      return session.compare(apis.createTopics, { label, version: 4 }, request);
    };
    for (const value of ["", "-2", "-1", "0", " 1 ", "0.5", "TRUE", "2147483648", "text"]) {
      const configs = keys.map((name) => ({ name, value }));
      await validate(`every config = "${value}"`, configs);
    }
    for (const value of ["compact, delete", "delete,delete", "Compact", "compact,"]) {
      await validate(`policy "${value}"`, [{ name: "cleanup.policy", value }]);
    }
    const steps = [
      ["append", "cleanup.policy", "compact"],
      ["append", "cleanup.policy", "delete"],
      ["subtract", "cleanup.policy", "delete"],
      ["subtract", "cleanup.policy", "other"],
      ["append", "cleanup.policy", null],
      ["delete", "cleanup.policy", "ignored"],
      ["append", "retention.ms", "1"],
      ["delete", "no.such.config", null],
      ["set", "retention.ms", " 90000000 "],
    ] as const;
    for (const [operation, name, value] of steps) {
      const label = `${operation} ${name} ${value}`;
      const configs = [{ name, value, configOperation: operations[operation] }];
      const request = { resources: [{ ...topicResource(topic), configs }], validateOnly: false };
      await session.compare(apis.incrementalAlterConfigs, label, request);
      await awaitMetadata(session);
      await session.compare(apis.describeConfigs, label, describeConfigsRequest(topic, [name]));
    }
    const lags = configList({ "min.compaction.lag.ms": "10", "max.compaction.lag.ms": "5" });
    const request = { resources: [{ ...topicResource(topic), configs: lags }], validateOnly: true };
    await session.compare(apis.alterConfigs, "minimum lag above maximum lag", request);
    const policy = {
      ...topicResource(topic),
      configs: configList({ "cleanup.policy": "compact" }),
    };
    await session.send(apis.alterConfigs, { resources: [policy], validateOnly: false });
    await awaitMetadata(session);
    const other = { ...policy, configs: configList({ "segment.ms": "3600000" }) };
    await session.compare(apis.alterConfigs, "omits the policy", {
      resources: [other],
      validateOnly: true,
    });
    const topics = [{ ...newTopic(session.names.create("lags")), configs: lags }];
    await session.compare(apis.createTopics, "minimum lag above maximum lag", { topics });
  },
};

/** Configs of brokers, of the cluster, and of the other resource types. */
export const otherConfigs: Scenario = {
  name: "other-configs",
  async run(session) {
    const resources = {
      "this broker": { resourceType: resourceTypes.broker, resourceName: "1" },
      "another broker": { resourceType: resourceTypes.broker, resourceName: "99" },
      "a broker by name": { resourceType: resourceTypes.broker, resourceName: "one" },
      "the cluster": { resourceType: resourceTypes.broker, resourceName: "" },
      "a group": { resourceType: resourceTypes.group, resourceName: session.names.create("group") },
    };
    const expiry = {
      ...resources["this broker"],
      configurationKeys: ["offsets.retention.minutes"],
    };
    await session.compare(apis.describeConfigs, "the offsets' retention", { resources: [expiry] });
    const configurationKeys = ["node.id", "message.max.bytes", "consumer.session.timeout.ms"];
    for (const [label, resource] of Object.entries(resources)) {
      const described = { resources: [{ ...resource, configurationKeys }], includeSynonyms: true };
      await session.compare(apis.describeConfigs, label, described);
      const changes = { "message.max.bytes": "2000000", "node.id": "2", "no.such.config": "1" };
      for (const config of configList(changes)) {
        const configs = [{ ...config, configOperation: operations.set }];
        const request = { resources: [{ ...resource, configs }], validateOnly: true };
        await session.compare(apis.incrementalAlterConfigs, `${config.name} of ${label}`, request);
      }
    }
  },
};
