import { nearestNames } from "@sordini/base";
import { ignoredKeys, refusedKeys, equivalentKeys, serverConfigs } from "@sordini/configs";
import type { GivenSettings } from "./given-settings.ts";
import type { Property } from "./properties.ts";
import type { ServerConfig } from "./server-config.ts";

/** A log line about a setting that does not stop the start: it is ignored, unknown or adjusted. */
export interface Notice {
  readonly level: "warn" | "info";
  readonly text: string;
}

const definitionsByName = new Map(
  [...serverConfigs.values()].flatMap((definition) => {
    const names = [definition, ...(definition.aliases ?? [])].map(({ key }) => key);
    return names.map((name) => [name, definition] as const);
  }),
);

/** Reports a key that has no effect or is unknown. */
export function noticesOfKey({ key, source }: Property): Notice[] {
  const definition = definitionsByName.get(key);
  if (definition !== undefined && definition.isIgnored !== true) return [];
  const patterns = [...refusedKeys.map((rule) => rule.key), ...ignoredKeys];
  if (definition !== undefined || patterns.some((pattern) => pattern.test(key))) {
    return [{ level: "info", text: `${source}: ${key} has no effect in Sordini and is ignored` }];
  }
  const near = equivalentKeys("broker", key) ?? nearestNames(key, [...definitionsByName.keys()]);
  const hint = near.length > 0 ? `: did you mean ${near.join(" or ")}?` : "";
  return [{ level: "warn", text: `${source}: unknown key ${key}${hint}` }];
}

/** Reports each number that is valid for Kafka but that this server replaces by a nearby one. */
export function noticesOfAdjusted(given: GivenSettings, config: ServerConfig): Notice[] {
  return [...serverConfigs.values()].flatMap(({ key, type }): Notice[] => {
    const property = given.propertyOf(key);
    if (property === null || (type.type !== "int" && type.type !== "long")) return [];
    const used = config.number(key);
    const meansNoLimit = used === -1 || used === Number.MAX_SAFE_INTEGER;
    if (meansNoLimit || used === Number(given.text(key))) return [];
    const { source, value } = property;
    const text = `${source}: ${key}=${value} acts as ${used}, the nearest usable value`;
    return [{ level: "warn", text }];
  });
}

/** Warns when the voter list names this node at a port on which it does not listen. */
export function noticesOfVoters({ voters, nodeId, controllerListeners }: ServerConfig): Notice[] {
  const own = voters.find((voter) => voter.nodeId === nodeId);
  const ports = controllerListeners.flatMap(({ port, advertised }) => [port, advertised?.port]);
  if (own === undefined || ports.length === 0) return [];
  if (ports.includes(0) || ports.includes(own.port)) return [];
  const listeners = controllerListeners.map(({ name, port }) => `${name} on ${port}`);
  const text =
    `controller.quorum.voters: voter ${nodeId} is this node, on port ${own.port}, where it does ` +
    `not listen as a controller (${listeners.join(", ")}): this works only if a proxy or a NAT ` +
    "forwards that port";
  return [{ level: "warn", text }];
}
