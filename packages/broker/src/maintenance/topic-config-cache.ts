import { configsOf, type Image, type TopicConfig, topicConfig } from "@sordini/metadata";
import type { ConfigDefaults } from "@sordini/metadata";

/**
 * The settings in force for topics, computed once for all the partitions that share them: those of
 * one topic do, and so do all topics that set nothing themselves.
 */
export class TopicConfigCache {
  readonly #defaults: ConfigDefaults;
  #configs: Image["configs"] | null = null;
  #byTopic = new Map<string, TopicConfig>();
  #plain: TopicConfig | null = null;

  constructor(defaults: ConfigDefaults) {
    this.#defaults = defaults;
  }

  of(image: Image, topic: string): TopicConfig {
    if (image.configs !== this.#configs) {
      this.#configs = image.configs;
      this.#byTopic = new Map();
      this.#plain = null;
    }
    if (configsOf(image, { type: "topic", name: topic }).size === 0) {
      this.#plain ??= topicConfig(image, topic, this.#defaults);
      return this.#plain;
    }
    const known = this.#byTopic.get(topic) ?? topicConfig(image, topic, this.#defaults);
    this.#byTopic.set(topic, known);
    return known;
  }
}
