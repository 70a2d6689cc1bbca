/** What a schema's owner says about it. It is a part of the schema's identity. */
export interface SchemaMetadata {
  /** The tags of each field path. */
  readonly tags?: Readonly<Record<string, readonly string[]>>;
  readonly properties?: Readonly<Record<string, string>>;
  /** The names of the properties that are sensitive. They are stored without encryption. */
  readonly sensitive?: readonly string[];
}

/** The settings of a subject, or the global ones, other than the compatibility level. */
export interface SubjectOptions {
  /** If true, every schema is normalized. */
  readonly normalize?: boolean;
  /** If false, new schemas are parsed as leniently as stored ones. */
  readonly validateNewSchemas?: boolean;
  /** LENIENT lets a JSON schema add properties to open objects and remove them from closed ones. */
  readonly compatibilityPolicy?: "STRICT" | "LENIENT";
  /** Names a metadata property. Versions are compared only if they have the same value in it. */
  readonly compatibilityGroup?: string;
  /** The metadata of a new version is merged over this. */
  readonly defaultMetadata?: SchemaMetadata;
  /** This is merged over the metadata of a new version. */
  readonly overrideMetadata?: SchemaMetadata;
  /** Sordini does not check reserved fields, so it refuses to set this to true. */
  readonly validateFields?: boolean;
  /** It is stored, but has nothing to validate, because Sordini refuses rule sets. */
  readonly validateRules?: boolean;
}

/** Null removes an option. An option that is absent keeps its value. */
export type SubjectOptionChanges = {
  readonly [Name in keyof SubjectOptions]?: SubjectOptions[Name] | null | undefined;
};

/** The longest JSON text of a schema's metadata, or of a subject's options, in characters. */
export const metadataLengthMax = 64 * 1024;
