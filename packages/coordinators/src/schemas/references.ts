import { type Failure, failure, isFailure, quoted } from "@sordini/base";
import type { ResolvedSchema, Schema, SchemaReference } from "@sordini/model/schemas";
import { findVersion, type RegistryImage, type StoredVersion } from "./image.ts";
import { dependenciesMax, referenceDepthMax } from "./limits.ts";

/** A version that a schema references, with the name under which it does so. */
export interface Dependency {
  readonly name: string;
  readonly version: StoredVersion;
}

/** Returns a schema with the texts of its dependencies, as a `SchemaChecker` needs it. */
export function resolveSchema(image: RegistryImage, schema: Schema): ResolvedSchema | Failure {
  const dependencies = dependenciesOf(image, schema);
  if (isFailure(dependencies)) return dependencies;
  return {
    schemaType: schema.schemaType,
    schema: schema.schema,
    dependencies: dependencies.map(({ name, version }) => ({ name, schema: version.schema })),
  };
}

/**
 * Returns everything that a schema references, directly or indirectly, each after its own
 * dependencies. If a name occurs twice, its first reference wins, as it does in our serdes and in
 * Confluent's Java client. This also ends a cycle, which only another registry can have stored.
 */
export function dependenciesOf(
  image: RegistryImage,
  { schemaType, references }: Schema,
): readonly Dependency[] | Failure {
  const visited = new Set<string>();
  const dependencies: Dependency[] = [];
  const visit = (reached: readonly SchemaReference[], depth: number): Failure | null => {
    for (const reference of reached) {
      if (visited.has(reference.name)) continue;
      visited.add(reference.name);
      if (depth > referenceDepthMax || visited.size > dependenciesMax) return tooManyReferences;
      const version = findVersion(image, reference);
      if (version === undefined) return invalidReference(reference, "does not exist");
      if (version.schemaType !== schemaType) {
        return invalidReference(reference, `is of type ${version.schemaType}, not ${schemaType}`);
      }
      const failed = visit(version.references, depth + 1);
      if (failed !== null) return failed;
      dependencies.push({ name: reference.name, version });
    }
    return null;
  };
  return visit(references, 1) ?? dependencies;
}

/** Returns an error unless a new version may have these references. */
export function checkNewReferences(image: RegistryImage, { references }: Schema): Failure | null {
  const names = new Set<string>();
  for (const reference of references) {
    const version = findVersion(image, reference);
    if (version === undefined) return invalidReference(reference, "does not exist");
    if (version.deleted) return invalidReference(reference, "is deleted");
    if (names.has(reference.name)) return invalidReference(reference, "repeats an earlier name");
    names.add(reference.name);
  }
  return null;
}

const tooManyReferences = failure(
  "INVALID_SCHEMA",
  `A schema may reference at most ${dependenciesMax} others, directly or indirectly, and ` +
    `references may be nested at most ${referenceDepthMax} levels deep`,
);

function invalidReference({ name, subject, version }: SchemaReference, problem: string): Failure {
  const target = `version ${version} of subject ${quoted(subject)}`;
  return failure("INVALID_SCHEMA", `The reference ${quoted(name)} to ${target} ${problem}`);
}
