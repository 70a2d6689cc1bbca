import { utf8Decode, utf8Encode } from "@sordini/base";
import type { RegisterRequest, Schema, SchemaReference } from "@sordini/model/schemas";
import {
  basisOf,
  emptyImage,
  type RegisterCommand,
  type RegistryCommand,
  type RegistryImage,
  type RegistryPlan,
  registryStateMachine as machine,
} from "../../src/schemas/index.ts";

/** A record of `_schemas` as it is stored. */
export interface LogEntry {
  readonly offset: number;
  readonly key: string;
  readonly value: string | null;
  readonly headers: readonly { readonly key: string }[];
}

/** Runs the state machine on a log in memory. Every plan commits at once. */
export class Registry {
  image = emptyImage;
  log: LogEntry[] = [];
  bytesMax = Number.POSITIVE_INFINITY;
  #nextOffset = 0;

  run(command: RegistryCommand): RegistryPlan["reply"] {
    const context = { nextOffset: this.#nextOffset, bytesMax: this.bytesMax, topicProblem: null };
    const { state, batch, reply } = machine.plan({ image: this.image }, command, context);
    for (const record of batch?.records ?? []) {
      const { key, value, headers } = machine.encodeRecord(record);
      this.#append({ key: utf8Decode(key), value: value && utf8Decode(value), headers });
    }
    this.image = state.image;
    return reply;
  }

  /** Returns the command for a schema that has passed its checks against the current image. */
  check(request: RegisterRequest): RegisterCommand {
    const basis = basisOf(this.image, request);
    return { ...request, kind: "registerSchema", basis: typeof basis === "string" ? basis : "" };
  }

  /** Appends a record of another registry. */
  produce(key: string, value: string | null): void {
    this.#append({ key, value, headers: [] });
    this.image = load(this.log.slice(-1), this.image);
  }

  #append(entry: Omit<LogEntry, "offset">): void {
    this.log.push({ ...entry, offset: this.#nextOffset++ });
  }
}

/** Replays stored records, as a new leader does. */
export function load(log: readonly LogEntry[], image: RegistryImage = emptyImage): RegistryImage {
  const records = log.map(({ offset, key, value, headers }) => {
    const encoded = { key: utf8Encode(key), value: value === null ? null : utf8Encode(value) };
    return { offset, record: machine.decodeRecord(encoded, { readHeaders: () => headers }) };
  });
  return machine.replay(image, [{ kind: "data", producerId: -1, isTransactional: false, records }]);
}

/** Compacts the records below `end`, and removes the tombstones among them if asked to. */
export function compact(
  log: readonly LogEntry[],
  { end, removesTombstones }: { readonly end: number; readonly removesTombstones: boolean },
): LogEntry[] {
  const latest = new Map(log.slice(0, end).map((entry) => [entry.key, entry]));
  const isKept = (entry: LogEntry) =>
    latest.get(entry.key) === entry && !(removesTombstones && entry.value === null);
  return log.filter((entry, i) => i >= end || isKept(entry));
}

export function avro(schema: string, references: readonly SchemaReference[] = []): Schema {
  return { schemaType: "AVRO", schema, references };
}
