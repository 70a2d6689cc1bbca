import { secretIn, TextError } from "@sordini/platform/text";
import { ConfigError } from "../given-settings.ts";
import type { Property } from "../properties.ts";

/** Environment variables by name. */
export type Variables = Readonly<Record<string, string | undefined>>;

/** The file system in which the conventions of the Kafka images look for mounted files. */
export interface MountedFiles {
  exists(path: string): boolean;
  /** Returns the text of a file. Throws an error with a `code`, such as ENOENT, or TextError. */
  read(path: string, kind: FileKind): string;
}

/** A properties file has its own rule for encodings. */
type FileKind = "properties" | "secret";

/** What a convention can see of the container. */
export interface ConventionInput {
  /** The environment, without the variables that are empty. */
  readonly variables: Variables;
  readonly files: MountedFiles;
  /** Returns the property that sets a key directly, in a file, a variable or an override. */
  readonly setting: (key: string) => Property | undefined;
}

/** A rule by which the start script of a Kafka image derives settings. */
export interface Convention {
  /** Matches the variables that this rule reads. They do not become settings by their names. */
  readonly variables: RegExp;
  /** Returns the derived settings. Throws ConfigError. */
  translate(input: ConventionInput): Property[];
}

/** Creates a property that a convention has derived. `source` is what the user can change. */
export function derived(source: string, setting: { key: string; value: string }): Property {
  return { ...setting, origin: "environment", source };
}

/**
 * Returns the text of a file without its final line breaks. Throws a ConfigError that calls the
 * file `description`. The path is not shown, because users sometimes put a password in its place.
 */
export function readMountedFile(
  files: MountedFiles,
  { path, description }: { readonly path: string; readonly description: string },
  kind: FileKind = "secret",
): string {
  try {
    return secretIn(files.read(path, kind));
  } catch (error) {
    if (error instanceof TextError) throw new ConfigError(error.message);
    const { code } = error as NodeJS.ErrnoException;
    throw new ConfigError(
      `Cannot read ${description} (${code}). Mount it, and check that this user may read it.`,
    );
  }
}
