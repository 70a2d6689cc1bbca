import { type Failure, failure } from "@sordini/base";
import type { AdminCommand, ConfigChange } from "./commands.ts";
import { forwardedEntriesMax as entriesMax, forwardedReplicasMax } from "./limits.ts";
import type { ConfigResource } from "./records.ts";
import type { QuorumChange } from "./session.ts";
import {
  boolean,
  type Fields,
  integer,
  list,
  nullable,
  oneOf,
  optional,
  struct,
  text,
  type Validator,
} from "./shapes.ts";

/** What a broker forwards to the active controller for a client (docs/adr/0034). */
export type ForwardedCommand = AdminCommand | QuorumChange;

type FieldsOf<Kind> = Fields<Omit<ForwardedCommand & { readonly kind: Kind }, "kind">>;

const int32 = integer(-(2 ** 31), 2 ** 31 - 1);
const uint32 = integer(0, 2 ** 32 - 1);

const assignments = list(
  struct({ partition: int32, replicas: list(int32, forwardedReplicasMax) }),
  entriesMax,
);

/** The plan refuses an unknown resource type for that resource alone. */
const resource = struct<ConfigResource>({
  type: text as Validator,
  name: text,
});

const quorumChange: FieldsOf<"addVoter"> = {
  peer: struct({ nodeId: int32, directoryId: text }),
  expectedEndpoints: optional(list(struct({ host: text, port: uint32 }), entriesMax)),
};

/** The fields of each command. The type makes a missing command or field a compile error. */
const commandFields: { readonly [Kind in ForwardedCommand["kind"]]: FieldsOf<Kind> } = {
  createTopics: {
    topics: list(
      struct({
        name: text,
        partitions: int32,
        replicationFactor: int32,
        assignments,
        configs: list(struct({ key: text, value: nullable(text) }), entriesMax),
      }),
      entriesMax,
    ),
    validateOnly: boolean,
  },
  deleteTopics: { names: list(text, entriesMax), topicIds: list(text, entriesMax) },
  createPartitions: {
    topics: list(struct({ name: text, count: int32, assignments }), entriesMax),
    validateOnly: boolean,
  },
  alterConfigs: {
    changes: list(
      struct<ConfigChange>({
        resource,
        key: text,
        value: nullable(text),
        items: optional(oneOf("append", "subtract")),
      }),
      entriesMax,
    ),
    replaced: optional(list(resource, entriesMax)),
    validateOnly: boolean,
  },
  electLeaders: {
    election: oneOf("preferred", "unclean"),
    partitions: nullable(list(struct({ topic: text, partition: int32 }), entriesMax)),
  },
  unregisterBroker: { brokerId: int32 },
  finalizeMetadataVersion: { level: uint32, validateOnly: optional(boolean) },
  addVoter: quorumChange,
  removeVoter: quorumChange,
};

const commandShapes = new Map<unknown, Validator>(
  Object.entries(commandFields).map(([kind, fields]) => [
    kind,
    struct<object>({ kind: text, ...fields }),
  ]),
);

/**
 * Validates parsed JSON that arrived as a forwarded command. Returns INVALID_REQUEST if it is not a
 * command that clients may send, if a field has the wrong type, or if a list is too long.
 */
export function parseForwardedCommand(value: unknown): ForwardedCommand | Failure {
  const shape = commandShapes.get((value as { readonly kind?: unknown } | null)?.kind);
  if (shape === undefined) {
    return failure("INVALID_REQUEST", "The active controller does not know this kind of command");
  }
  const problem = shape(value, new Map());
  if (problem === null) return value as ForwardedCommand;
  return failure("INVALID_REQUEST", `The command is invalid: ${problem}`);
}
