import { type Failure, failure, quoted } from "@sordini/base";
import type { Image } from "./image.ts";
import { topicNameLengthMax } from "./limits.ts";

const internalTopics: ReadonlySet<string> = new Set(["__consumer_offsets", "__transaction_state"]);

/** The metadata's own log, which is no topic of any cluster. */
const metadataLog = "__cluster_metadata";

/** Topics that the brokers write themselves; clients are told by a flag in the metadata. */
export function isInternalTopic(name: string): boolean {
  return internalTopics.has(name);
}

/** INVALID_TOPIC_EXCEPTION unless `name` is one that Kafka allows; null when it is. */
export function checkTopicName(name: string): Failure | null {
  if (name === "") return invalid("a topic name must not be empty");
  if (name === "." || name === "..") return invalid(`a topic cannot be named "${name}"`);
  if (name === metadataLog) return invalid(`"${metadataLog}" is the controllers' own log`);
  if (name.length > topicNameLengthMax) {
    return invalid(
      `the topic name has ${name.length} characters, and may have ${topicNameLengthMax}`,
    );
  }
  const bad = /[^a-zA-Z0-9._-]/u.exec(name)?.[0];
  if (bad === undefined) return null;
  const shown = JSON.stringify(bad);
  return invalid(
    `topic name ${quoted(name)} contains ${shown}: use letters, digits, ".", "_" and "-"`,
  );
}

/**
 * INVALID_TOPIC_EXCEPTION, in Kafka's words, when another topic has the same name in metrics, where
 * "." and "_" are one; null when none has.
 */
export function checkNameCollision(image: Image, name: string): Failure | null {
  const [other] = image.collidingNames.get(collisionName(name)) ?? [];
  if (other === undefined || !hasCollisionCharacters(name)) return null;
  return invalid(`Topic '${name}' collides with existing topic: ${other}`);
}

/** Whether a name may be the same as another one with "." and "_" as one character. */
export function hasCollisionCharacters(name: string): boolean {
  return /[._]/.test(name);
}

export function collisionName(name: string): string {
  return name.replaceAll(".", "_");
}

function invalid(message: string): Failure {
  return failure("INVALID_TOPIC_EXCEPTION", message);
}
