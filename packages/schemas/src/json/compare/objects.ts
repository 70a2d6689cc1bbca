// An object is open if it allows any undeclared property, closed if it allows none, and partially
// open if `patternProperties` or `additionalProperties` restricts them. The same rule covers all
// three: for every name, the reader must accept the values that the writer allows for that name.
import { quoted } from "@sordini/base";
import { type Keywords, own, type SchemaNode } from "../keywords.ts";
import { anyPasses, below, type Problem, problem, type Rule } from "./context.ts";
import { compareCounts } from "./scalars.ts";
import { propertySchemas, Writer } from "./writer.ts";

const anyString: SchemaNode = { type: ["string"] };
const anyObject: SchemaNode = { type: ["object"] };

export const compareObjects: Rule = (writer, reader, comparer) => [
  ...compareRequired(writer, reader, comparer),
  ...compareDeclared(writer, reader, comparer),
  ...compareUndeclared(writer, reader, comparer),
  ...compareNames(writer, reader, comparer),
  ...compareDependencies(writer, reader, comparer),
  ...compareCounts(writer, reader, "Properties"),
];

/** As in Confluent's registry, a reader is trusted to fill in a property that has a default. */
const compareRequired: Rule = (writer, reader, { graph }) => {
  const present = new Set(writer.all("required").flat());
  const hasDefault = (name: string) =>
    new Writer([own(reader.properties, name) ?? true], graph).all("default").length > 0;
  return (reader.required ?? [])
    .filter((name) => !present.has(name) && !hasDefault(name))
    .map((name) => problem(reasons.newlyRequired, name));
};

const compareDeclared: Rule = (writer, reader, comparer) => {
  const declarations = [reader.properties ?? {}, ...writer.all("properties")];
  return [...new Set(declarations.flatMap(Object.keys))].flatMap((name): Problem[] => {
    const written = writer.property(name);
    const read = propertySchemas(reader, name, comparer.graph);
    const problems = read.flatMap((schema) => comparer.compare(written, schema));
    if (problems.length === 0) return [];
    if (read.includes(false)) {
      return [problem(reasons.removedFromClosed, name)];
    }
    const isDeclared = writer.all("properties").some((declared) => Object.hasOwn(declared, name));
    if (!isDeclared && written.every((schema) => schema === true)) {
      return [problem(reasons.addedToOpen, name)];
    }
    return below(name, problems);
  });
};

export const reasons = {
  newlyRequired: "the reader requires the property and has no default, but the writer may omit it",
  removedFromClosed: "the writer may write the property, but the reader does not allow it",
  closed: "the writer allows additional properties, but the reader does not",
  addedToOpen:
    "the reader restricts a property for which the writer allows any value, " +
    'because its object is open (it lacks "additionalProperties": false)',
};

/** Covers the names that neither side declares. Patterns that differ are assumed to overlap. */
const compareUndeclared: Rule = (writer, reader, comparer) => {
  const { patternProperties = {}, additionalProperties = true } = reader;
  const parts: readonly Keywords[] = writer.parts.length > 0 ? writer.parts : [{}];
  const isRestrictive = (part: Keywords) => part.additionalProperties !== undefined;
  // The last attempt supplies the message.
  const ordered = [...parts.filter((part) => !isRestrictive(part)), ...parts.filter(isRestrictive)];
  const compareAll = (written: readonly SchemaNode[], read: SchemaNode) =>
    written.flatMap((schema) => comparer.compare([schema], read));

  const matching = Object.entries(patternProperties).flatMap(([pattern, read]) => {
    const problems = anyPasses(ordered, (part) => {
      const same = own(part.patternProperties, pattern);
      return compareAll(same === undefined ? undeclaredSchemas(part, {}) : [same], read);
    });
    return below(`/${pattern}/`, problems);
  });
  const others = anyPasses(ordered, (part) =>
    compareAll(undeclaredSchemas(part, patternProperties), additionalProperties),
  );
  if (others.length === 0 || additionalProperties !== false) {
    return [...matching, ...below("*", others)];
  }
  return [...matching, problem(reasons.closed)];
};

/** Returns the schemas that can apply to an undeclared name that matches no `excluded` pattern. */
function undeclaredSchemas(node: Keywords, excluded: object): SchemaNode[] {
  const patterns = Object.entries(node.patternProperties ?? {});
  const remaining = patterns.filter(([pattern]) => !Object.hasOwn(excluded, pattern));
  return [...remaining.map(([, schema]) => schema), node.additionalProperties ?? true];
}

const compareNames: Rule = (writer, { propertyNames = true }, comparer) =>
  comparer
    .compare([anyString, ...writer.all("propertyNames")], propertyNames)
    .map(({ reason }) => problem(`in "propertyNames", ${reason}`));

const compareDependencies: Rule = (writer, reader, comparer) => {
  const mayBeWritten = ([name]: [string, unknown]) => !writer.property(name).includes(false);
  const lists = Object.entries(reader.dependentRequired ?? {}).filter(mayBeWritten);
  const schemas = Object.entries(reader.dependentSchemas ?? {}).filter(mayBeWritten);
  const missing = lists.flatMap(([name, needed]) => {
    const implied = writer.all("dependentRequired").flatMap((list) => own(list, name) ?? []);
    const present = new Set([name, ...implied, ...writer.all("required").flat()]);
    const reason = `only the reader requires the property if ${quoted(name)} is present`;
    return needed.filter((other) => !present.has(other)).map((other) => problem(reason, other));
  });
  const violated = schemas.flatMap(([name, read]) => {
    const implied = writer.all("dependentSchemas").map((map) => own(map, name) ?? true);
    return comparer
      .compare([...writer.parts, ...implied, anyObject], read)
      .map(({ path, reason }) => problem(`if ${quoted(name)} is present, ${reason}`, path));
  });
  return [...missing, ...violated];
};
