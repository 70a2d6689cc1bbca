import {
  type ClientApi,
  type ConsumedRecord,
  type RecordSide,
  type SchemaId,
  SordiniError,
} from "@sordini/client";
import { SchemaError } from "@sordini/schemas/format";
import { RecordCodecs } from "@sordini/schemas/record-codecs";
import type { Destination } from "../destination.ts";

export interface FormatOptions {
  readonly client: Pick<ClientApi, "schemaRegistry">;
  readonly topic: string;
  /** The destination's version. Version 1 has the columns of 1.0.0-rc.5. */
  readonly version: 1 | 2;
  /** Its documents record which version of a subject has the plain names. */
  readonly destination: Destination;
  readonly signal: AbortSignal;
  /** Reports records that are exported undecoded. The message may contain a record's text. */
  readonly warn: (message: string) => void;
}

/** The registry's responses that say that it does not have what was requested. */
const absences: ReadonlySet<string> = new Set([
  "SCHEMA_NOT_FOUND",
  "SUBJECT_NOT_FOUND",
  "SCHEMA_VERSION_NOT_FOUND",
]);

/** A schema that the registry lacks is requested again after this time, and not for each file. */
const absenceMs = 10_000;

/** The codecs of one exported topic. An outage or a denial is an error, not a bad record. */
export class TopicCodecs extends RecordCodecs {
  readonly #warn: FormatOptions["warn"];
  #forgottenAtMs = performance.now();

  constructor({ client, signal, warn }: FormatOptions) {
    super({ registry: () => client.schemaRegistry(), signal, explain });
    this.#warn = warn;
  }

  override forgetFailures(): void {
    if (performance.now() - this.#forgottenAtMs < absenceMs) return;
    this.#forgottenAtMs = performance.now();
    super.forgetFailures();
  }

  /** Warns of the first record that a schema cannot decode. */
  report(
    record: ConsumedRecord,
    failure: { side: RecordSide; id: SchemaId; reason: string },
  ): void {
    const { side, id, reason } = failure;
    const more = this.countWarning(id);
    if (more === null) return;
    const what = `the ${side} of ${record.topic}-${record.partition} at offset ${record.offset}`;
    this.#warn(`${what} does not fit schema ${id}: ${reason} (exporting its bytes${more})`);
  }
}

/** Returns the message of an error that a retry cannot change, and throws any other error. */
function explain(error: unknown): string {
  if (error instanceof SchemaError) return error.message;
  if (!(error instanceof SordiniError)) throw error;
  // On Kafka without a registry, binary keys that look like schema ids must not stop the export.
  // The code cannot tell this case from a mistyped registry URL, which must stop it.
  const hasNoRegistry = error.message.includes("needs a Sordini cluster");
  if (absences.has(error.code) || hasNoRegistry) return error.message;
  throw error;
}
