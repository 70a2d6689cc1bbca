import { configsOf, type Image, type TopicConfig, topicConfig } from "@sordini/metadata";
import type { ConfigDefaults } from "@sordini/metadata";

/**
 * Caches the effective configuration of each topic, so that it is computed once for all of the
 * topic's partitions. Topics without overrides share one object.
 */
export class TopicConfigCache {
  readonly #defaults: ConfigDefaults;
  #configs: Image["configs"] | null = null;
  #byTopic = new Map<string, TopicConfig>();
  #withoutOverrides: TopicConfig | null = null;

  constructor(defaults: ConfigDefaults) {
    this.#defaults = defaults;
  }

  of(image: Image, topic: string): TopicConfig {
    if (image.configs !== this.#configs) {
      this.#configs = image.configs;
      this.#byTopic = new Map();
      this.#withoutOverrides = null;
    }
    if (configsOf(image, { type: "topic", name: topic }).size === 0) {
      this.#withoutOverrides ??= topicConfig(image, topic, this.#defaults);
      return this.#withoutOverrides;
    }
    const known = this.#byTopic.get(topic) ?? topicConfig(image, topic, this.#defaults);
    this.#byTopic.set(topic, known);
    return known;
  }
}
