// The rules for two shapes of the same kind. A keyword that no rule reads may change freely.
import { bounded, quoted } from "@sordini/base";
import { parseJson, sortKeys, stringifyJson } from "../../exact-json.ts";
import { isRecord } from "../keywords.ts";
import { compilePattern } from "../patterns.ts";
import { below, type Problem, problem } from "./problems.ts";
import type { Shape } from "./shapes.ts";

export interface Pair {
  readonly reader: Shape;
  readonly writer: Shape;
}

export interface ShapeComparer {
  /** Whether properties may be added to open objects and removed from closed ones. */
  readonly isLenient: boolean;
  compare(pair: Pair): readonly Problem[];
}

type Rule = (pair: Pair, comparer: ShapeComparer) => readonly Problem[];

const numberRules = [
  bounds("minimum", "maximum"),
  bounds("exclusiveMinimum", "exclusiveMaximum"),
  compareSteps,
];

export const rulesByKind: Readonly<Record<string, readonly Rule[]>> = {
  enum: [compareValues],
  const: [compareValues],
  not: [compareExclusions],
  integer: numberRules,
  number: numberRules,
  string: [bounds("minLength", "maxLength"), comparePatterns],
  array: [bounds("minItems", "maxItems"), bounds("minContains", "maxContains"), compareItems],
  object: [
    compareRequired,
    compareProperties,
    compareDependencies,
    compareUndeclared,
    bounds("minProperties", "maxProperties"),
  ],
};

function bounds(lowerKey: string, upperKey: string): Rule {
  return (pair) =>
    [lowerKey, upperKey].flatMap((key) => {
      const { read, written } = valuesOf<number>(pair, key);
      if (read === undefined) return [];
      if (written === undefined) return [stricter(key, read)];
      const isWithin = key === lowerKey ? written >= read : written <= read;
      return isWithin ? [] : [stricter(key, read)];
    });
}

function compareSteps(pair: Pair): Problem[] {
  const { read, written } = valuesOf<number>(pair, "multipleOf");
  if (read === undefined || read === written) return [];
  return written !== undefined && isWhole(written / read) ? [] : [stricter("multipleOf", read)];
}

function comparePatterns(pair: Pair): Problem[] {
  const { read, written } = valuesOf<string>(pair, "pattern");
  if (read === undefined || read === written) return [];
  return [problem(`the reader has the pattern ${quoted(read)}, and the writer does not`)];
}

function compareValues({ reader, writer }: Pair): Problem[] {
  const textsOf = ({ kind, keywords }: Shape) => {
    const values = kind === "enum" ? (keywords.get(kind) as unknown[]) : [keywords.get(kind)];
    return values.map((value) => stringifyJson(sortKeys(parseJson(JSON.stringify(value), kind))));
  };
  const accepted = new Set(textsOf(reader));
  const refused = bounded(
    textsOf(writer)
      .filter((text) => !accepted.has(text))
      .join(", "),
  );
  if (refused === "") return [];
  return [problem(`the writer may write ${refused}, which the reader does not accept`)];
}

function compareExclusions(pair: Pair, comparer: ShapeComparer): Problem[] {
  const { reader, writer } = childrenOf(pair, valuesOf(pair, "not"));
  if (comparer.compare({ reader: writer, writer: reader }).length === 0) return [];
  return [problem('the reader\'s "not" may exclude values of the writer')];
}

function compareItems(pair: Pair, comparer: ShapeComparer): Problem[] {
  const problems = ["items", "unevaluatedItems"].flatMap((key) =>
    below("[]", compareRest(pair, key, comparer)),
  );
  const unique = valuesOf<boolean>(pair, "uniqueItems");
  if (unique.read === true && unique.written !== true) problems.push(stricter("uniqueItems", true));
  const { read = [], written = [] } = valuesOf<unknown[]>(pair, "prefixItems");
  const restOf = ({ keywords }: Shape) => keywords.get("items") ?? keywords.get("unevaluatedItems");
  for (let index = 0; index < Math.max(read.length, written.length); index++) {
    const items = {
      read: read[index] ?? restOf(pair.reader),
      written: written[index] ?? restOf(pair.writer),
    };
    problems.push(...below(`[${index}]`, comparer.compare(childrenOf(pair, items))));
  }
  return problems;
}

/** A name in `required` counts only if its schema also declares the property. */
function compareRequired(pair: Pair): Problem[] {
  const { read = [], written = [] } = valuesOf<string[]>(pair, "required");
  const declared = entriesOf(pair.reader, "properties");
  const known = entriesOf(pair.writer, "properties");
  const present = new Set(written.filter((name) => known.has(name)));
  const hasDefault = (schema: unknown) => isRecord(schema) && "default" in schema;
  const isUnrestricted = (name: string) =>
    pair.reader.child(declared.get(name)).kind === "any" &&
    !known.has(name) &&
    undeclaredSchema(pair.writer, name) === true;
  return read
    .filter((name) => declared.has(name) && !present.has(name))
    .filter((name) => !hasDefault(declared.get(name)) && !isUnrestricted(name))
    .map((name) => problem(reasons.newlyRequired, name));
}

function compareProperties(pair: Pair, comparer: ShapeComparer): Problem[] {
  const ofReader = entriesOf(pair.reader, "properties");
  const ofWriter = entriesOf(pair.writer, "properties");
  return [...new Set([...ofReader.keys(), ...ofWriter.keys()])].flatMap((name) => {
    const read = ofReader.get(name) ?? undeclaredSchema(pair.reader, name);
    const written = ofWriter.get(name) ?? undeclaredSchema(pair.writer, name);
    const problems = comparer.compare(childrenOf(pair, { read, written }));
    const isAddedToOpen = !ofWriter.has(name) && written === true;
    const isRemovedFromClosed = !ofReader.has(name) && read === false;
    if (!isAddedToOpen && !isRemovedFromClosed) return below(name, problems);
    if (problems.length === 0 || comparer.isLenient) return [];
    return [problem(isAddedToOpen ? reasons.addedToOpen : reasons.removedFromClosed, name)];
  });
}

/** An object with patterns counts as closed for the names that match none of them. */
function undeclaredSchema(shape: Shape, name: string): unknown {
  const patterns = [...entriesOf(shape, "patternProperties")];
  const matching = patterns.find(([pattern]) => compilePattern(pattern).test(name));
  if (matching !== undefined) return matching[1];
  const rest = ["additionalProperties", "unevaluatedProperties"].map((key) =>
    shape.keywords.get(key),
  );
  return rest.find((schema) => (schema ?? true) !== true) ?? patterns.length === 0;
}

function compareUndeclared(pair: Pair, comparer: ShapeComparer): Problem[] {
  return ["additionalProperties", "unevaluatedProperties"].flatMap((key) => {
    const { read, written } = valuesOf(pair, key);
    if (comparer.isLenient && !(isRecord(read) && isRecord(written))) return [];
    if (read === false && written !== false) return [problem(reasons.closed)];
    return below("*", compareRest(pair, key, comparer));
  });
}

/** Compares the schemas for the remaining items or properties. Even an empty one may not be new. */
function compareRest(pair: Pair, key: string, comparer: ShapeComparer): readonly Problem[] {
  const { read = true, written = true } = valuesOf(pair, key);
  if (read !== true && written === true) return [problem(`only the reader has "${key}"`)];
  return comparer.compare(childrenOf(pair, { read, written }));
}

function compareDependencies(pair: Pair, comparer: ShapeComparer): Problem[] {
  return ["dependentRequired", "dependentSchemas"].flatMap((key) => {
    const ofWriter = entriesOf(pair.writer, key);
    const isKept = (read: unknown, written: unknown) => {
      if (written === undefined) return false;
      if (Array.isArray(read)) return read.every((name) => (written as unknown[]).includes(name));
      return comparer.compare(childrenOf(pair, { read, written })).length === 0;
    };
    return [...entriesOf(pair.reader, key)]
      .filter(([name, read]) => !isKept(read, ofWriter.get(name)))
      .map(([name]) => problem("the reader demands more if the property is present", name));
  });
}

interface Values<T = unknown> {
  readonly read: T | undefined;
  readonly written: T | undefined;
}

function valuesOf<T>({ reader, writer }: Pair, key: string): Values<T> {
  return { read: reader.keywords.get(key) as T, written: writer.keywords.get(key) as T };
}

function childrenOf({ reader, writer }: Pair, { read = true, written = true }: Values): Pair {
  return { reader: reader.child(read), writer: writer.child(written) };
}

function entriesOf({ keywords }: Shape, key: string): Map<string, unknown> {
  return new Map(Object.entries(keywords.get(key) ?? {}));
}

const reasons = {
  newlyRequired: "the reader requires the property and has no default, but the writer may omit it",
  removedFromClosed: "the writer may write the property, but the reader does not allow it",
  closed: "the writer allows additional properties, but the reader does not",
  addedToOpen:
    "the reader restricts a property for which the writer allows any value, " +
    'because its object is open (it lacks "additionalProperties": false)',
};

/** Allows for rounding, because 0.3 / 0.1 is 2.9999999999999996. */
function isWhole(ratio: number): boolean {
  return Math.abs(ratio - Math.round(ratio)) <= ratio * 4 * Number.EPSILON;
}

function stricter(key: string, value: number | boolean | undefined): Problem {
  return problem(`the reader has "${key}": ${value}, which the writer does not guarantee`);
}
