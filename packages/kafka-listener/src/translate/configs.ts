import { type Failure, failure, isFailure, quoted } from "@sordini/base";
import type { BrokerApi, RequestContext } from "@sordini/broker";
import {
  type ConfigChange,
  type ConfigResource,
  type DescribedConfig,
  resourceOfConfig,
} from "@sordini/metadata";
import {
  configOperations,
  configResourceCodes,
  configSourceCodes,
  configTypeCodes,
} from "@sordini/model";
import { type CallerContext, denialOf } from "./denials.ts";
import { outcomeOf } from "./outcome.ts";
import { checkNameRepeats } from "./topic-names.ts";

/** A config resource as Kafka's protocol encodes it. */
export interface NumberedResource {
  readonly resourceType: number;
  readonly resourceName: string;
}

export const {
  topic: topicResource,
  broker: brokerResource,
  group: groupResource,
}: Readonly<Record<ConfigResource["type"], number>> = configResourceCodes;

/**
 * Converts a resource. An unknown type is passed on as text, so that only this resource is refused.
 */
export function toResource({ resourceType, resourceName: name }: NumberedResource): ConfigResource {
  if (resourceType === topicResource) return { type: "topic", name };
  if (resourceType === groupResource) return { type: "group", name };
  if (resourceType === brokerResource) return { type: name === "" ? "cluster" : "broker", name };
  return { type: `resource of type ${resourceType}` as ConfigResource["type"], name };
}

/** Returns a config as DescribeConfigs shows it. CreateTopics uses a subset of the fields. */
export function toConfigEntry(config: DescribedConfig) {
  const { key: name, value, source, type, documentation, isReadOnly: readOnly } = config;
  return {
    name,
    value,
    readOnly,
    isSensitive: type === "password",
    documentation,
    overriddenValue: config.overriddenValue,
    configSource: configSourceCodes[source],
    configType: configTypeCodes[type],
    synonyms: config.synonyms.map((each) => {
      return { name: each.key, value: each.value, source: configSourceCodes[each.source] };
    }),
  };
}

interface AlteredResource extends NumberedResource {
  readonly configs: readonly {
    readonly name: string;
    readonly value: string | null;
    /** Absent in AlterConfigs, which can only set. */
    readonly configOperation?: number;
  }[];
}

export interface Alteration {
  readonly resources: readonly AlteredResource[];
  readonly validateOnly: boolean;
  /** True if the configs that a resource does not list return to their defaults. */
  readonly replacesAll: boolean;
}

/** Serves AlterConfigs and IncrementalAlterConfigs. Each resource succeeds or fails on its own. */
export async function alterConfigs(
  alteration: Alteration,
  context: RequestContext & CallerContext & { readonly broker: Pick<BrokerApi, "alterConfigs"> },
) {
  const { resources, validateOnly, replacesAll } = alteration;
  checkNameRepeats(
    resources.map(({ resourceName, configs }) => ({ name: resourceName, count: configs.length })),
    "configs",
  );
  const copies = Map.groupBy(resources, (each) => keyOf(toResource(each)));
  const refusals = resources.map((each) => {
    const isRepeated = copies.get(keyOf(toResource(each)))?.length !== 1;
    const refusal = isRepeated
      ? invalid("The request names this resource twice")
      : checkResource(each);
    // The broker authorizes only the resources that have a valid change.
    if (refusal === null && each.configs.length > 0) return null;
    return denialOf(context, "alterConfigs", resourceOfConfig(toResource(each))) ?? refusal;
  });
  const accepted = resources.filter((_, index) => refusals[index] === null);
  const reply = await context.broker.alterConfigs(
    {
      kind: "alterConfigs",
      changes: accepted.flatMap(toChanges),
      replaced: replacesAll ? accepted.map(toResource) : [],
      validateOnly,
    },
    context,
  );
  const results = new Map<string, object>(
    isFailure(reply) ? [] : reply.results.map((each) => [keyOf(each.resource), each]),
  );
  const responses = resources.map((each, index) => {
    // A resource without changes has no result of its own.
    const outcome = refusals[index] ?? results.get(keyOf(toResource(each))) ?? reply;
    const { resourceType, resourceName } = each;
    return { ...outcomeOf(outcome), resourceType, resourceName };
  });
  return { responses };
}

function keyOf({ type, name }: ConfigResource): string {
  return `${type}:${name}`;
}

function checkResource({ resourceType, resourceName, configs }: AlteredResource): Failure | null {
  if (resourceType === topicResource && resourceName === "") {
    return invalid("The topic name is empty. To change the default of all topics, alter a broker");
  }
  for (const { name, value, configOperation = 0 } of configs) {
    const operation = configOperations[configOperation];
    if (operation === undefined) {
      return invalid(
        `Unknown operation ${configOperation}: use set (0), delete (1), append (2) or subtract (3)`,
      );
    }
    // The core would take null as a request to delete the config.
    if (value === null && operation !== "delete") {
      return invalid(`Cannot ${operation} null for ${quoted(name)}; give a value or delete it`);
    }
  }
  return null;
}

function toChanges(altered: AlteredResource): ConfigChange[] {
  const resource = toResource(altered);
  return altered.configs.map(({ name: key, value, configOperation = 0 }) => {
    const operation = configOperations[configOperation];
    if (operation === "append" || operation === "subtract") {
      return { resource, key, value, items: operation };
    }
    return { resource, key, value: operation === "delete" ? null : value };
  });
}

function invalid(message: string): Failure {
  return failure("INVALID_REQUEST", message);
}
