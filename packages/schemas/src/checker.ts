import { failure, type Failure } from "@sordini/base";
import {
  type Incompatibility,
  type ParsedSchema,
  type ParseOptions,
  type ResolvedSchema,
  type SchemaChecker,
  schemaBytesMax,
  type SchemaPair,
} from "@sordini/model/schemas";
import type { CheckerFunctions } from "./checker-worker.ts";
import { BoundedWorker, type CallResult, type WorkerLimits } from "./worker/bounded-worker.ts";

/** The longest text of a schema together with all that it references, in characters. */
const resolvedLengthMax = 4 * schemaBytesMax;

/**
 * Parses and compares schemas in a worker thread, so that no schema can block or crash the broker.
 * A schema fails with SCHEMA_TOO_LARGE, or with INVALID_SCHEMA if it is malformed or too complex. A
 * full queue fails with REQUEST_TIMED_OUT, which may be retried.
 */
export class WorkerSchemaChecker implements SchemaChecker {
  readonly #worker: BoundedWorker<CheckerFunctions>;

  constructor(limits: WorkerLimits = { deadlineMs: 5_000 }) {
    this.#worker = new BoundedWorker(new URL("./checker-worker.ts", import.meta.url), limits);
  }

  async parse(schema: ResolvedSchema, options: ParseOptions = {}): Promise<ParsedSchema | Failure> {
    return checkLength(schema) ?? unwrap(await this.#worker.call("parse", { schema, options }));
  }

  async compare(pair: SchemaPair): Promise<readonly Incompatibility[] | Failure> {
    const { reader, writer } = pair;
    if (reader.schemaType !== writer.schemaType) {
      const message = `The reader is ${reader.schemaType}, but the writer is ${writer.schemaType}`;
      return [{ path: "", message }];
    }
    const tooLong = checkLength(reader) ?? checkLength(writer);
    return tooLong ?? unwrap(await this.#worker.call("compare", pair));
  }

  close(): Promise<void> {
    return this.#worker.close();
  }
}

/**
 * Runs before a schema is copied to the thread, because the copy blocks the event loop. It counts
 * characters, which is cheaper than counting bytes and never gives a higher number.
 */
function checkLength({ schema, dependencies }: ResolvedSchema): Failure | null {
  if (schema.length > schemaBytesMax) {
    const message = `The schema has ${schema.length} characters; the limit is ${schemaBytesMax}`;
    return failure("SCHEMA_TOO_LARGE", message);
  }
  const length = dependencies.reduce((sum, { schema }) => sum + schema.length, schema.length);
  if (length <= resolvedLengthMax) return null;
  return failure(
    "SCHEMA_TOO_LARGE",
    `The schema and its references have ${length} characters; the limit is ${resolvedLengthMax}`,
  );
}

function unwrap<T>(result: CallResult<T>): T | Failure {
  if (result.ok) return result.value;
  const { reason, message } = result;
  switch (reason) {
    case "threw":
      return failure("INVALID_SCHEMA", message);
    case "deadline":
    case "memory":
      return failure("INVALID_SCHEMA", `The schema is too complex to check. ${message}`);
    case "unavailable":
      return failure("REQUEST_TIMED_OUT", `Cannot check the schema now; retry. ${message}`);
  }
}
