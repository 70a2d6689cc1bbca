import { isDenial, isUnknownTopic, SordiniError } from "../errors.ts";
import type { NewTopic } from "../types/topic-admin.ts";
import type { DescribedConfig } from "../types/cluster-admin.ts";
import { describeConfigs } from "./configs.ts";
import type { Outcome } from "./items.ts";
import type { RequestContext } from "./requests.ts";

const policyKey = "cleanup.policy";

/**
 * Returns a failure for each existing topic whose `cleanup.policy` is not the requested one, since
 * it would delete records that the caller expects to be kept. A topic passes if the caller has
 * requested no policy, or may not read its configs.
 */
export async function findPolicyConflicts(
  context: RequestContext,
  existing: readonly NewTopic[],
): Promise<Outcome<never>[]> {
  const requested = new Map(
    existing.flatMap(({ name, config }) => {
      const policy = config?.[policyKey];
      return policy === undefined ? [] : [[name, normalize(policy)] as const];
    }),
  );
  if (requested.size === 0) return [];
  const described = await readableConfigs(context, [...requested.keys()]);
  return described.flatMap(({ resource: { name }, entries }) => {
    const wanted = requested.get(name);
    const value = entries.find(({ key }) => key === policyKey)?.value;
    if (typeof value !== "string" || normalize(value) === wanted) return [];
    const message =
      `Topic "${name}" already exists with cleanup.policy "${value}", not "${wanted}". Change ` +
      "the topic's setting, or request the policy that it has.";
    return [{ name, error: new SordiniError("TOPIC_ALREADY_EXISTS", message, { topic: name }) }];
  });
}

/** Also leaves out a topic that is so new that the responding broker does not know it yet. */
async function readableConfigs(
  context: RequestContext,
  names: readonly string[],
): Promise<DescribedConfig[]> {
  const resources = names.map((name) => ({ type: "topic", name }) as const);
  try {
    return await describeConfigs(context, resources);
  } catch (failure) {
    if (!(failure instanceof SordiniError) || failure.items === undefined) throw failure;
    return failure.items.flatMap(({ error, value }) => {
      if (error === null) return [value as DescribedConfig];
      if (isDenial(error) || isUnknownTopic(error)) return [];
      throw error;
    });
  }
}

/** A policy is a list, in which order and spaces have no meaning. */
function normalize(policy: string): string {
  const parts = policy.split(",").map((part) => part.trim());
  return [...new Set(parts)].sort().join(",");
}
