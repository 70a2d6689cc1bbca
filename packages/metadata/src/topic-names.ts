import { type Failure, failure, quoted } from "@sordini/base";
import { scheduledRecordsTopic } from "@sordini/model";
import type { Image } from "./image.ts";
import { topicNameLengthMax } from "./limits.ts";

export { scheduledRecordsTopic };

const internalTopics: ReadonlySet<string> = new Set([
  "__consumer_offsets",
  "__transaction_state",
  scheduledRecordsTopic,
]);

/** The name of the metadata log, which is reserved and is not a topic. */
const metadataLog = "__cluster_metadata";

/** Returns true for the topics that brokers write themselves. */
export function isInternalTopic(name: string): boolean {
  return internalTopics.has(name);
}

/** Returns INVALID_TOPIC_EXCEPTION if Kafka would reject the name, otherwise null. */
export function checkTopicName(name: string): Failure | null {
  if (name === "") return invalid("A topic name must not be empty");
  if (name === "." || name === "..") return invalid(`A topic cannot be named "${name}"`);
  if (name === metadataLog) return invalid(`"${metadataLog}" is reserved for the metadata log`);
  if (name.length > topicNameLengthMax) {
    return invalid(
      `The topic name has ${name.length} characters, but the maximum is ${topicNameLengthMax}`,
    );
  }
  const bad = /[^a-zA-Z0-9._-]/u.exec(name)?.[0];
  if (bad === undefined) return null;
  const shown = JSON.stringify(bad);
  return invalid(
    `Topic name ${quoted(name)} contains ${shown}: use letters, digits, ".", "_" and "-"`,
  );
}

/**
 * Returns INVALID_TOPIC_EXCEPTION if the name differs from an existing topic's only in "." and "_",
 * otherwise null. Kafka rejects such names because they collide in metric names.
 */
export function checkNameCollision(image: Image, name: string): Failure | null {
  const [other] = image.collidingNames.get(collisionName(name)) ?? [];
  if (other === undefined || !hasCollisionCharacters(name)) return null;
  return invalid(`Topic '${name}' collides with existing topic: ${other}`);
}

/** Returns true if the name contains "." or "_" and can therefore collide with another name. */
export function hasCollisionCharacters(name: string): boolean {
  return /[._]/.test(name);
}

export function collisionName(name: string): string {
  return name.replaceAll(".", "_");
}

/** Formats a topic name from a request for a message, in single quotes as Kafka does. */
export function quotedTopic(name: string): string {
  return `'${quoted(name).slice(1, -1)}'`;
}

/** Returns the UNKNOWN_TOPIC_OR_PARTITION failure for a topic that does not exist. */
export function unknownTopicName(name: string): Failure {
  return failure("UNKNOWN_TOPIC_OR_PARTITION", `Topic ${quotedTopic(name)} does not exist.`);
}

function invalid(message: string): Failure {
  return failure("INVALID_TOPIC_EXCEPTION", message);
}
