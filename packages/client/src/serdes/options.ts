import * as is from "../options/option-schemas.ts";
import { checkOptionNames, checkTypes, invalid } from "../options/options.ts";
import type { RecordSide } from "../types/serde.ts";

/** The options of the serdes that use the schema registry. */
export interface RegistryOptions {
  /**
   * The subject for sending, or a function that returns it. Default: `<topic>-key|value`. A reader
   * uses it only to find a registry's context, and takes the default if the function throws.
   */
  readonly subject?: string | ((use: { topic: string; side: RecordSide }) => string) | undefined;
  /**
   * Whether to register the schema if the subject does not have it. Default: true. The producer
   * always looks it up first, so it needs the right to register only for a new schema.
   */
  readonly autoRegister?: boolean | undefined;
  /**
   * Whether to write with the subject's latest version instead of looking up the schema. Nothing is
   * registered. A client asks for that version once for each topic. Default: false.
   */
  readonly useLatest?: boolean | undefined;
  /** Whether the registry normalizes the schema to ignore how it is written. Default: false. */
  readonly normalize?: boolean | undefined;
}

/** A schema that another one refers to. It is looked up and registered in the same way. */
export interface ReferencedSchema<Schema> {
  /** The name by which it is referred to: an Avro type's full name, a `$ref` or an import path. */
  readonly name: string;
  readonly schema: Schema;
  /** Default: the name. */
  readonly subject?: string | undefined;
  /** The version that has this schema. Default: it is looked up. */
  readonly version?: number | undefined;
  /** The schemas that this one refers to in turn. */
  readonly references?: readonly ReferencedSchema<Schema>[] | undefined;
}

/** Throws INVALID_CONFIG. `own` lists the options that only this serde has. */
export function checkRegistryOptions(options: RegistryOptions, own: readonly string[]): void {
  const fields = {
    subject: is.stringOrCallback,
    autoRegister: is.boolean,
    useLatest: is.boolean,
    normalize: is.boolean,
  };
  checkOptionNames(options, { subject: "a serde", known: [...Object.keys(fields), ...own] });
  checkTypes(options, fields);
  if (options.useLatest === true && options.autoRegister === true) {
    throw invalid("useLatest never registers a schema, so it cannot be used with autoRegister");
  }
}
