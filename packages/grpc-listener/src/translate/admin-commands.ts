import type {
  AlterConfigs,
  ConfigChange,
  ConfigResource,
  CreatePartitions,
  CreateTopics,
  ElectLeaders,
  QuorumChange,
  ReplicaAssignment,
} from "@sordini/metadata";
import type { adminService, ReceivedRequestOf } from "@sordini/rpc";

// Converts the requests of AdminService to commands. Every nested message is copied field by field,
// because a decoded message inherits its default values and would lose them in JSON.

type Request<Name extends keyof typeof adminService> = ReceivedRequestOf<
  (typeof adminService)[Name]
>;

export function toCreateTopics({ topics, validateOnly }: Request<"createTopics">): CreateTopics {
  return {
    kind: "createTopics",
    validateOnly,
    topics: topics.map(({ name, partitions, replicationFactor, assignments, configs }) => ({
      name,
      partitions,
      replicationFactor,
      assignments: assignments.map(toAssignment),
      configs: Object.entries(configs).map(([key, value]) => ({ key, value })),
    })),
  };
}

export function toCreatePartitions(request: Request<"createPartitions">): CreatePartitions {
  return {
    kind: "createPartitions",
    validateOnly: request.validateOnly,
    topics: request.topics.map(({ name, count, assignments }) => ({
      name,
      count,
      assignments: assignments.map(toAssignment),
    })),
  };
}

export function toAlterConfigs(request: Request<"alterConfigs">): AlterConfigs {
  return {
    kind: "alterConfigs",
    validateOnly: request.validateOnly,
    changes: request.changes.map(toConfigChange),
    replaced: request.replaced.map(toResource),
  };
}

export function toElectLeaders(request: Request<"electLeaders">): ElectLeaders {
  return {
    kind: "electLeaders",
    election: request.unclean ? "unclean" : "preferred",
    partitions: request.allPartitions
      ? null
      : request.partitions.map(({ topic, partition }) => ({ topic, partition })),
  };
}

export function toQuorumChange(
  kind: QuorumChange["kind"],
  request: Request<"addQuorumVoter" | "removeQuorumVoter">,
): QuorumChange {
  const endpoints = "expectedEndpoints" in request ? request.expectedEndpoints : [];
  return {
    kind,
    peer: { nodeId: request.voter?.nodeId ?? -1, directoryId: request.voter?.directoryId ?? "" },
    expectedEndpoints: endpoints.map(({ host, port }) => ({ host, port })),
  };
}

/** Converts a resource. An unknown type is passed on, so that only this resource is refused. */
export function toResource(
  resource: { readonly type: string; readonly name: string } | null,
): ConfigResource {
  return { type: (resource?.type ?? "") as ConfigResource["type"], name: resource?.name ?? "" };
}

function toAssignment({ partition, replicas }: ReplicaAssignment): ReplicaAssignment {
  return { partition, replicas };
}

function toConfigChange(change: Request<"alterConfigs">["changes"][number]): ConfigChange {
  const { key, value, reset } = change;
  const resource = toResource(change.resource);
  // These optional fields are null when they are absent, which their type does not show.
  const { append, subtract }: Record<"append" | "subtract", string | null> = change;
  if (typeof append === "string") return { resource, key, value: append, items: "append" };
  if (typeof subtract === "string") return { resource, key, value: subtract, items: "subtract" };
  return { resource, key, value: reset ? null : value };
}
