import { type Endpoint, parseEndpoint } from "@sordini/base";
import { SordiniError } from "../errors.ts";
import * as is from "../options/option-schemas.ts";
import { checkArray, checkOptionNames, checkOptions, checkTypes } from "../options/options.ts";
import type { Admin, ConfigChange, ConfigResource, ReplicaAssignment } from "../types/admin.ts";
import type { NewTopic, TopicListing } from "../types/topic-admin.ts";
import type { ChangeOptions } from "../types/change-options.ts";
import type { PartitionMetadata, TopicMetadata } from "./cluster-metadata.ts";

// Validates and converts the public types in types/admin.ts.

export type NewPartitions = Parameters<Admin["createPartitions"]>[0][number];

/** Returns `validateOnly`. Rejects unknown options, so that a mistyped dry run changes nothing. */
export function isValidateOnly(options: ChangeOptions): boolean {
  checkOptions(options, { subject: "a change", fields: { validateOnly: is.boolean } });
  return options.validateOnly ?? false;
}

const newTopicKeys = [
  "name",
  "key",
  "value",
  "partitions",
  "replicationFactor",
  "assignments",
  "config",
];

export function toNewTopic(topic: NewTopic) {
  checkOptionNames(topic, { subject: "a new topic", known: newTopicKeys, required: ["name"] });
  checkTypes(topic, { name: is.string, partitions: is.int32, replicationFactor: is.int32 });
  const { name, partitions = -1, replicationFactor = -1, assignments = [], config = {} } = topic;
  for (const key of Object.keys(config)) checkTypes(config, { [key]: is.string });
  return {
    name,
    partitions,
    replicationFactor,
    assignments: toAssignments(assignments),
    configs: { ...config },
  };
}

export function toNewPartitions(newPartitions: NewPartitions) {
  checkOptions(newPartitions, {
    subject: "a partition increase",
    fields: { name: is.string, count: is.int32, assignments: is.anything },
    required: ["name", "count"],
  });
  const { name, count, assignments = [] } = newPartitions;
  return { name, count, assignments: toAssignments(assignments) };
}

function toAssignments(assignments: readonly ReplicaAssignment[]) {
  checkArray(assignments, "assignments");
  return assignments.map((assignment) => {
    const known = ["partition", "replicas"];
    checkOptionNames(assignment, { subject: "an assignment", known, required: known });
    checkArray(assignment.replicas, "replicas");
    return { partition: assignment.partition, replicas: [...assignment.replicas] };
  });
}

export function checkChange(change: ConfigChange): void {
  const required = ["resource", "key", "value"];
  checkOptionNames(change, { subject: "a config change", known: [...required, "items"], required });
  const { resource, value } = change;
  checkResource(resource);
  checkTypes(change, { key: is.string, items: is.oneOf(["append", "subtract"]) });
  if (value !== null) checkTypes(change, { value: is.string });
}

export function toListing({ name, topicId, partitions }: TopicMetadata): TopicListing {
  const { replicas = [], removing = [] } = partitions[0] ?? {};
  const replicationFactor = replicas.length - removing.length;
  return { name, topicId, partitions: partitions.length, replicationFactor };
}

/** Returns the replicas that should be in sync. A move's new replicas need not be (KIP-352). */
export function originalReplicas({ replicas, adding }: PartitionMetadata): number[] {
  return replicas.filter((nodeId) => !adding.includes(nodeId));
}

/** Returns the broker with this id. Throws BROKER_ID_NOT_REGISTERED if there is none. */
export function brokerIn<Broker extends { readonly nodeId: number }>(
  { brokers }: { readonly brokers: readonly Broker[] },
  id: number | string,
): Broker {
  const broker = brokers.find(({ nodeId }) => String(nodeId) === String(id));
  if (broker !== undefined) return broker;
  const ids = brokers.map(({ nodeId }) => nodeId).join(", ");
  const message = `Broker ${JSON.stringify(id)} not found. Registered brokers: ${ids}`;
  throw new SordiniError("BROKER_ID_NOT_REGISTERED", message);
}

/** Parses a controller's `host:port`. Throws INVALID_REQUEST for anything else. */
export function toEndpoint(text: string): Endpoint {
  const endpoint = parseEndpoint(text);
  if (endpoint !== null) return endpoint;
  throw new SordiniError("INVALID_REQUEST", `A voter's endpoint must be host:port, got "${text}"`);
}

/** Formats a resource for messages, such as `topic orders`, `broker 1` or `cluster`. */
export function resourceName({ type, name }: ConfigResource): string {
  return name === "" ? type : `${type} ${name}`;
}

export function checkResource(resource: ConfigResource): void {
  checkOptions(resource, {
    subject: "a resource",
    fields: { type: is.oneOf(["topic", "group", "broker", "cluster"]), name: is.string },
    required: ["type"],
  });
}
