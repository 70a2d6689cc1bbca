import type { ConfigResourceType } from "@sordini/configs";
import { errorName } from "@sordini/base";
import type {
  AlterConfigs,
  ConfigResource,
  ElectLeaders,
  FinalizeMetadataVersion,
  UnregisterBroker,
} from "@sordini/metadata";
import { adminService, type sordini } from "@sordini/rpc";
import { outcome } from "./results.ts";
import type { Translation } from "./translation.ts";

export const alterConfigs: Translation<AlterConfigs, typeof adminService.alterConfigs> = {
  method: adminService.alterConfigs,
  toRequest: ({ changes, replaced = [], validateOnly }) => ({
    validateOnly,
    changes: changes.map(({ resource, key, value, items }) =>
      items === undefined || value === null
        ? { resource, key, value: value ?? "", reset: value === null }
        : { resource, key, [items]: value },
    ),
    replaced: [...replaced],
  }),
  toCommand: ({ changes, replaced, validateOnly }) => ({
    kind: "alterConfigs",
    validateOnly,
    changes: changes.map((change) => ({
      resource: toResource(change.resource),
      key: change.key,
      ...toChange(change),
    })),
    replaced: replaced.map(toResource),
  }),
  toResponse: ({ results }) => ({
    results: results.map((result) => ({ resource: result.resource, ...outcome(result) })),
  }),
  toReply: ({ results }) => ({
    kind: "alterConfigs",
    results: results.map(({ resource, errorCode, errorMessage }) =>
      errorCode === 0
        ? { resource: toResource(resource) }
        : { resource: toResource(resource), error: errorName(errorCode), message: errorMessage },
    ),
  }),
};

export const electLeaders: Translation<ElectLeaders, typeof adminService.electLeaders> = {
  method: adminService.electLeaders,
  toRequest: ({ election, partitions }) => ({
    partitions: [...(partitions ?? [])],
    allPartitions: partitions === null,
    unclean: election === "unclean",
  }),
  toCommand: ({ partitions, allPartitions, unclean }) => ({
    kind: "electLeaders",
    election: unclean ? "unclean" : "preferred",
    partitions: allPartitions
      ? null
      : partitions.map(({ topic, partition }) => ({ topic, partition })),
  }),
  toResponse: ({ results }) => ({
    results: results.map(({ topic, partition, ...result }) => ({
      topic,
      partition,
      leaderId: "leader" in result ? result.leader : -1,
      ...outcome(result),
    })),
  }),
  toReply: ({ results }) => ({
    kind: "electLeaders",
    results: results.map(({ topic, partition, errorCode, errorMessage, leaderId }) =>
      errorCode === 0
        ? { topic, partition, leader: leaderId }
        : { topic, partition, error: errorName(errorCode), message: errorMessage },
    ),
  }),
};

export const unregisterBroker: Translation<UnregisterBroker, typeof adminService.unregisterBroker> =
  {
    method: adminService.unregisterBroker,
    toRequest: ({ brokerId }) => ({ brokerId }),
    toCommand: ({ brokerId }) => ({ kind: "unregisterBroker", brokerId }),
    toResponse: () => ({}),
    // The controller answers only once nothing remains to be done.
    toReply: () => ({ kind: "unregisterBroker", remaining: 0 }),
  };

export const finalizeMetadataVersion: Translation<
  FinalizeMetadataVersion,
  typeof adminService.finalizeMetadataVersion
> = {
  method: adminService.finalizeMetadataVersion,
  toRequest: ({ level, validateOnly = false }) => ({ level, validateOnly }),
  toCommand: ({ level, validateOnly }) => ({
    kind: "finalizeMetadataVersion",
    level,
    validateOnly,
  }),
  toResponse: ({ level }) => ({ level }),
  toReply: ({ level }) => ({ kind: "finalizeMetadataVersion", level }),
};

function toChange({
  value,
  reset,
  append,
  subtract,
}: Pick<sordini.admin.v1.ConfigChange, "value" | "reset" | "append" | "subtract">) {
  if (typeof append === "string") return { value: append, items: "append" } as const;
  if (typeof subtract === "string") return { value: subtract, items: "subtract" } as const;
  return { value: reset ? null : value };
}

/** A resource as the wire names it; an unknown type is left for the plan to refuse by name. */
export function toResource(
  resource: { readonly type: string; readonly name: string } | null,
): ConfigResource {
  return { type: (resource?.type ?? "") as ConfigResourceType, name: resource?.name ?? "" };
}
