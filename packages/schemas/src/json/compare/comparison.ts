import { bounded } from "@sordini/base";
import { incompatibilitiesMax } from "../../format.ts";
import type { SchemaGraph } from "../graph.ts";
import type { Keywords, SchemaNode } from "../keywords.ts";
import { BacktrackingError } from "../patterns.ts";
import { compareArrays } from "./arrays.ts";
import { checkEffort, type Comparer, type Problem, problem, type Rule } from "./context.ts";
import { Equality } from "./equality.ts";
import { compareObjects } from "./objects.ts";
import { compareNumbers, compareStrings } from "./scalars.ts";
import { areDisjoint, typeName, typesOf, type ValueType, Writer } from "./writer.ts";

const rules: readonly { types: readonly ValueType[]; rule: Rule }[] = [
  { types: ["integer", "fraction"], rule: compareNumbers },
  { types: ["string"], rule: compareStrings },
  { types: ["array"], rule: compareArrays },
  { types: ["object"], rule: compareObjects },
];

/** These groups of keywords are not compared by meaning. The writer must have the same ones. */
const opaqueGroups = [
  ["if", "then", "else"],
  ["contains", "minContains", "maxContains"],
] as const;

/** The meaning of these keywords depends on all others, so the whole schema must be the same. */
const contextualKeywords = ["unevaluatedProperties", "unevaluatedItems"] as const;

const nodesByType = new Map(
  typesOf({}).map((type): [ValueType, SchemaNode] => [type, { type: [typeName(type)] }]),
);

/**
 * Tries to prove that a reader accepts every value that a writer can write, and reports each part
 * of the proof that fails. It follows Confluent's registry in two leniencies: a required property
 * with a default may be missing, and the branches of a reader's `oneOf` are assumed not to overlap.
 */
export class Comparison implements Comparer {
  readonly graph: SchemaGraph;
  readonly #equality: Equality;
  readonly #ids = new Map<SchemaNode, number>();
  readonly #results = new Map<string, readonly Problem[]>();
  /** The keys of the results without problems, in the order in which they were assumed. */
  readonly #assumed: string[] = [];
  #steps = 0;
  #depth = 0;

  constructor(graph: SchemaGraph) {
    this.graph = graph;
    this.#equality = new Equality(graph, () => this.#spend(1));
  }

  compare(writers: readonly SchemaNode[], reader: SchemaNode): readonly Problem[] {
    if (reader === true) return [];
    const writer = new Writer(writers, this.graph);
    this.#spend(1 + writer.nodes.size);
    const writerIds = [...writer.nodes].map((node) => this.#idOf(node)).sort((a, b) => a - b);
    const key = `${writerIds.join()}:${this.#idOf(reader)}`;
    const known = this.#results.get(key);
    if (known !== undefined) return known;

    // A recursive schema leads back to this pair for a smaller value, so the pair is assumed to be
    // compatible while it is being compared.
    const firstAssumed = this.#assumed.push(key) - 1;
    this.#results.set(key, []);
    this.#depth++;
    const problems = this.#compareCases(writer, reader).slice(0, incompatibilitiesMax);
    this.#depth--;
    if (problems.length > 0) {
      // The results that were proved since then may rely on the false assumption.
      for (const dependent of this.#assumed.splice(firstAssumed)) this.#results.delete(dependent);
      this.#results.set(key, problems);
    }
    return problems;
  }

  /** If the writer as a whole fails, each of its cases may still pass for a different reason. */
  #compareCases(writer: Writer, reader: SchemaNode): readonly Problem[] {
    const problems = this.#compareWhole(writer, reader);
    if (problems.length === 0) return problems;
    const cases = writer.openChoice() ?? typeCases(writer, reader);
    if (cases === undefined) return problems;
    for (const assumption of cases) {
      const found = this.compare([...writer.nodes, assumption], reader);
      if (found.length > 0) return found;
    }
    return [];
  }

  #compareWhole(writer: Writer, reader: SchemaNode): readonly Problem[] {
    if (writer.types.length === 0) return [];
    if (typeof reader === "boolean") return [problem("the reader accepts no value")];
    if (this.#hasEqualPart(writer, reader)) return [];
    try {
      const problems = this.#compareKeywords(writer, reader);
      const values = problems.length === 0 ? null : writer.values();
      return values === null ? problems : this.#compareValues(writer, reader, values);
    } catch (error) {
      if (error instanceof BacktrackingError) return [problem(error.message)];
      throw error;
    }
  }

  #compareValues(writer: Writer, reader: Keywords, values: readonly unknown[]): Problem[] {
    this.#spend(values.length);
    const validate = this.graph.validator(reader);
    const refused = values.filter((value) => !validate(value) && writer.accepts(value));
    if (refused.length === 0) return [];
    const list = bounded(refused.map((value) => JSON.stringify(value)).join(", "));
    return [problem(`the writer may write ${list}, which the reader does not accept`)];
  }

  #compareKeywords(writer: Writer, reader: Keywords): readonly Problem[] {
    const accepted = typesOf(reader);
    const refused = writer.types.findLast((type) => !accepted.includes(type));
    if (refused !== undefined) {
      const expected = reader.type?.join(" or ");
      const written = typeName(refused);
      return [problem(`the reader expects type ${expected}, but the writer may write ${written}`)];
    }
    if (reader.enum !== undefined || reader.const !== undefined) {
      return [problem("the reader accepts only listed values, but the writer may write others")];
    }
    const included = [...(reader.allOf ?? [])];
    if (reader.$ref !== undefined) included.push(this.graph.target(reader.$ref));
    return [
      ...rules
        .filter(({ types }) => types.some((type) => writer.types.includes(type)))
        .flatMap(({ rule }) => rule(writer, reader, this)),
      ...included.flatMap((part) => this.compare([...writer.nodes], part)),
      ...this.#compareUnion(writer, reader.anyOf),
      ...this.#compareUnion(writer, reader.oneOf),
      ...this.#compareNot(writer, reader.not),
      ...this.#compareOpaque(writer, reader),
    ];
  }

  #compareUnion(writer: Writer, branches: readonly SchemaNode[] | undefined): readonly Problem[] {
    if (branches === undefined) return [];
    // Most branches of a large union are unchanged, and equality is much cheaper than a proof.
    if (branches.some((branch) => this.#hasEqualPart(writer, branch))) return [];
    const failures: (readonly Problem[])[] = [];
    for (const branch of branches) {
      const { types } = new Writer([branch], this.graph);
      this.#spend(1);
      if (!types.some((type) => writer.types.includes(type))) continue;
      const problems = this.compare([...writer.nodes], branch);
      if (problems.length === 0) return [];
      failures.push(problems);
    }
    const [closest] = failures.sort((a, b) => a.length - b.length);
    if (closest === undefined) {
      const types = [...new Set(writer.types.map(typeName))].join(" or ");
      return [problem(`the reader's union has no branch for type ${types}`)];
    }
    if (failures.length === 1) return closest;
    return [
      problem("no branch of the reader's union accepts all values of the writer"),
      ...closest,
    ];
  }

  #compareNot(writer: Writer, excluded: SchemaNode | undefined): Problem[] {
    if (excluded === undefined) return [];
    const isExcluded =
      writer.all("not").some((other) => this.compare([excluded], other).length === 0) ||
      areDisjoint(writer, new Writer([excluded], this.graph));
    return isExcluded ? [] : [problem('the reader\'s "not" may exclude values of the writer')];
  }

  #compareOpaque(writer: Writer, reader: Keywords): Problem[] {
    const pick = (node: Keywords, keys: readonly string[]): Keywords =>
      Object.fromEntries(Object.entries(node).filter(([key]) => keys.includes(key)));
    const differing = opaqueGroups.filter((keys) => {
      if (reader[keys[0]] === undefined) return false;
      const read = pick(reader, keys);
      return !writer.parts.some((part) => this.#equality.areEqual(pick(part, keys), read));
    });
    return [
      ...differing.map(([key]) => key),
      ...contextualKeywords.filter((key) => (reader[key] ?? true) !== true),
    ].map((key) => problem(`the schemas differ, and the reader's "${key}" cannot be compared`));
  }

  #hasEqualPart(writer: Writer, node: SchemaNode): boolean {
    return writer.parts.some((part) => this.#equality.areEqual(part, node));
  }

  #idOf(node: SchemaNode): number {
    if (!this.#ids.has(node)) this.#ids.set(node, this.#ids.size);
    return this.#ids.get(node) as number;
  }

  #spend(steps: number): void {
    this.#steps += steps;
    checkEffort({ steps: this.#steps, depth: this.#depth });
  }
}

/** Splits a writer by type, because a reader's union may accept each type in another branch. */
function typeCases(writer: Writer, reader: SchemaNode): SchemaNode[] | undefined {
  if (typeof reader === "boolean" || (reader.anyOf ?? reader.oneOf) === undefined) return undefined;
  const types = writer.types.filter(
    (type) => type !== "integer" || !writer.types.includes("fraction"),
  );
  return types.length > 1 ? types.map((type) => nodesByType.get(type) as SchemaNode) : undefined;
}
