import type { ResolvedSchema } from "@sordini/model/schemas";
import { sampleValuesMax } from "../format.ts";
import { SchemaGraph } from "./graph.ts";
import type { Keywords, SchemaNode } from "./keywords.ts";
import { samplePattern } from "./sample-pattern.ts";

/** Returns a value that matches the schema, or else one that is close enough to be corrected. */
export function sampleJson(schema: ResolvedSchema, nowMs: number): unknown {
  const graph = new SchemaGraph();
  const root = graph.add(schema);
  const validate = graph.validator(root);
  // Optional properties may exclude each other, so the second attempt leaves them out.
  const attempts = [sampleValuesMax, 0].map((optionalMax) =>
    new Sampler(graph, { nowMs, optionalMax }).sample([root], { parents: [], variant: 0 }),
  );
  return attempts.find((each) => validate(each)) ?? attempts[0] ?? null;
}

interface Position {
  /** The targets of the references that have led here. */
  readonly parents: readonly SchemaNode[];
  /** Makes the items of an array differ. */
  readonly variant: number;
}

class Sampler {
  readonly #graph: SchemaGraph;
  readonly #formats: ReadonlyMap<string, string>;
  #optionalLeft: number;

  constructor(graph: SchemaGraph, { nowMs, optionalMax }: { nowMs: number; optionalMax: number }) {
    this.#graph = graph;
    this.#formats = formatSamples(new Date(nowMs).toISOString());
    this.#optionalLeft = optionalMax;
  }

  /** Returns a value for all of the nodes at once, or undefined if it finds none. */
  sample(nodes: readonly SchemaNode[], at: Position): unknown {
    if (nodes.includes(false)) return undefined;
    const all = nodes.filter((node) => typeof node !== "boolean");
    const index = all.findIndex((each) => each.$ref ?? each.allOf ?? each.anyOf ?? each.oneOf);
    const combined = all[index];
    if (combined === undefined) return this.#plain(all, at);
    const { $ref, allOf = [], anyOf, oneOf, ...own } = combined;
    const targets = $ref === undefined ? [] : [this.#graph.target($ref)];
    if (targets.some((target) => at.parents.includes(target))) return undefined;
    const rest = [...all.with(index, own), ...allOf, ...targets];
    const inner = { ...at, parents: [...at.parents, ...targets] };
    const branches = oneOf ?? anyOf;
    if (branches === undefined) return this.sample(rest, inner);
    let fallback: unknown;
    for (const branch of branches) {
      const value = this.sample([...rest, branch], inner);
      if (value === undefined) continue;
      if (this.#graph.validator(combined)(value)) return value;
      fallback ??= value;
    }
    return fallback;
  }

  #plain(all: readonly Keywords[], at: Position): unknown {
    const node = Object.assign({}, ...all) as Keywords;
    if ("const" in node) return node.const;
    if ("default" in node && at.variant === 0 && this.#graph.validator(node)(node.default))
      return node.default;
    if (node.enum) return node.enum[at.variant % node.enum.length];
    const implied = (node.properties ?? node.required) ? "object" : "string";
    const type = (node.type ?? [implied]).find((each) => each !== "null");
    if (type === "object") return this.#object(all, at);
    if (type === "array") return this.#array(node, at);
    if (type === "string") return this.#string(node, at);
    if (type === "boolean") return at.variant > 0;
    return type === undefined ? null : sampleNumber(node, at);
  }

  #object(all: readonly Keywords[], at: Position): unknown {
    const required = new Set(all.flatMap((node) => node.required ?? []));
    const declared = all.flatMap(({ properties = {} }) => Object.keys(properties));
    const entries: [string, unknown][] = [];
    for (const name of new Set([...declared, ...required])) {
      if (!required.has(name) && this.#optionalLeft-- <= 0) continue;
      const nodes = all.map((node) => node.properties?.[name] ?? node.additionalProperties ?? true);
      const value = this.sample(nodes, at);
      if (value !== undefined) entries.push([name, value]);
      else if (required.has(name)) return undefined;
    }
    return Object.fromEntries(entries);
  }

  #array(node: Keywords, at: Position): unknown {
    const { prefixItems = [], items = true, contains = true, minItems = 0 } = node;
    const wanted = Math.max(minItems, prefixItems.length, this.#optionalLeft-- > 0 ? 1 : 0);
    const length = Math.min(wanted, node.maxItems ?? wanted, sampleValuesMax);
    return Array.from({ length }, (_, variant) =>
      this.sample([prefixItems[variant] ?? items, contains], { ...at, variant }),
    ).filter((item) => item !== undefined);
  }

  #string(node: Keywords, { variant }: Position): string {
    const { format = "", pattern, minLength = 0, maxLength } = node;
    const plain = `text${variant || ""}`.padEnd(minLength, "x").slice(0, maxLength);
    const usual = this.#formats.get(format) ?? plain;
    if (pattern === undefined) return usual;
    const generated = [1, minLength].map((repeats) => samplePattern(pattern, repeats));
    const validate = this.#graph.validator(node);
    return [usual, ...generated].find((text) => validate(text)) ?? usual;
  }
}

/** Returns the allowed number that is nearest to 1. */
function sampleNumber(node: Keywords, { variant }: Position): number {
  const { minimum = -Infinity, exclusiveMinimum = -Infinity, multipleOf: step = 1 } = node;
  const { maximum = Infinity, exclusiveMaximum = Infinity } = node;
  const lowest = Math.max(Math.ceil(minimum / step), Math.floor(exclusiveMinimum / step) + 1);
  const highest = Math.min(Math.floor(maximum / step), Math.ceil(exclusiveMaximum / step) - 1);
  if (lowest <= highest) return step * Math.min(Math.max(1, lowest) + variant, highest);
  return (Math.max(minimum, exclusiveMinimum) + Math.min(maximum, exclusiveMaximum)) / 2;
}

/** The registry does not check formats, but a consumer's validator may. */
function formatSamples(now: string): Map<string, string> {
  return new Map([
    ["date-time", now],
    ["date", now.slice(0, 10)],
    ["time", now.slice(11)],
    ["duration", "PT1H"],
    ["email", "name@example.com"],
    ["hostname", "example.com"],
    ["ipv4", "192.0.2.1"],
    ["ipv6", "2001:db8::1"],
    ["uri", "https://example.com/"],
    ["uuid", "123e4567-e89b-42d3-a456-426614174000"],
  ]);
}
