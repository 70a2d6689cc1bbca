import type { RecordSide } from "@sordini/client";
import type { SchemaCodec } from "@sordini/schemas/format";
import type { Framed } from "@sordini/schemas/record-codecs";
import type { ReadNotes, Shape, TypedCodec, TypedMessage } from "@sordini/schemas/typed";
import { bindFields, bindType, type Reader, type Store } from "./bindings.ts";
import { structNameOf } from "./column-names.ts";
import type { ColumnGroup } from "./columns.ts";
import { type History, type Subject, Subjects, type VersionedMessage } from "./subjects.ts";
import type { FormatOptions, TopicCodecs } from "./topic-codecs.ts";

/** Writes a typed key or value into a row. */
interface RowBinding {
  /** The highest sequence number of the columns that it writes. */
  readonly sequence: number;
  write(value: unknown, notes: ReadNotes, store: Store): void;
}

/** A schema, as the keys or the values of a topic use it. */
interface BoundSchema {
  readonly id: number;
  readonly typed: TypedCodec;
  bindingOf(message: TypedMessage): RowBinding;
}

/** The column that holds a message's fields. Null means that they are columns of the row. */
type Struct = { readonly key: string; readonly name: string } | null;

/**
 * Gives schemas their columns. All versions of a subject are bound in one order, so that every
 * exporter chooses the same names, whichever records it has seen.
 */
export class SchemaColumns {
  readonly #root: ColumnGroup;
  readonly #subjects: Subjects;
  readonly #options: FormatOptions;
  readonly #bound = {
    key: new WeakMap<SchemaCodec, BoundSchema>(),
    value: new WeakMap<SchemaCodec, BoundSchema>(),
  };

  constructor(root: ColumnGroup, codecs: TopicCodecs, options: FormatOptions) {
    this.#root = root;
    this.#subjects = new Subjects(codecs, options);
    this.#options = options;
  }

  /** Returns false if the frame's schema must be bound with `load`. */
  has(side: RecordSide, frame: Framed | null): boolean {
    return frame === null || typeof frame.codec === "string" || this.#bound[side].has(frame.codec);
  }

  /** Returns a schema that is bound. */
  get(side: RecordSide, codec: SchemaCodec): BoundSchema {
    return this.#bound[side].get(codec) as BoundSchema;
  }

  /** Fetches the other versions of a schema. Rejects if the registry or the destination fails. */
  async load(side: RecordSide, frame: Framed | null): Promise<void> {
    if (frame === null || this.has(side, frame)) return;
    const codec = frame.codec as SchemaCodec;
    const { id, subject, version } = await this.#subjects.find(side, frame);
    const bindings = new Map<TypedMessage, { history: History; binding: RowBinding }>();
    const bindingOf = (message: TypedMessage): RowBinding => {
      const { history } = subject;
      const known = bindings.get(message);
      if (known?.history === history) return known.binding;
      const binding = this.#bindMessage(subject, { ...message, version });
      bindings.set(message, { history, binding });
      return binding;
    };
    this.#bound[side].set(codec, { id, typed: codec.typed(), bindingOf });
  }

  #bindMessage(subject: Subject, message: VersionedMessage): RowBinding {
    const { base, history } = subject;
    const struct = this.#structOf(subject, message);
    const all = history.messages.filter(
      (each) => this.#structOf(subject, each)?.key === struct?.key,
    );
    const first = all.filter(({ version }) => version === base);
    const readersOf = (writer: VersionedMessage, among: readonly VersionedMessage[]): Reader[] =>
      among
        .filter(({ name, version }) => name === writer.name && version >= base)
        .map(({ shape, version }) => ({
          shape: recordOf(shape),
          replaces: version === base && writer.version < base,
          isNewest: version === history.newest,
        }));
    for (const each of [...first, ...all]) {
      this.#bind(struct, each.shape, each.version < base ? readersOf(each, first) : []);
    }
    // Queries of a version 1 destination rely on each row having only its own version's columns.
    const readers = this.#options.version === 1 ? [] : readersOf(message, all);
    // The history's copy of the message also has the aliases of earlier versions.
    const own = all.find(
      ({ name, version }) => name === message.name && version === message.version,
    );
    return this.#bind(struct, (own ?? message).shape, readers);
  }

  /** Two subjects have no common order, so they cannot share names. */
  #structOf({ side, name: subject }: Subject, { name, isExpected }: TypedMessage): Struct {
    const { topic, version } = this.#options;
    if (isExpected && subject === `${topic}-${side}`) {
      return side === "key" ? { key: "_key_fields", name: "_key_fields" } : null;
    }
    const parts = isExpected ? [side, subject] : [side, subject, `${name}`];
    return { key: parts.join(":"), name: structNameOf(parts, version) };
  }

  #bind(struct: Struct, shape: Shape, readers: readonly Reader[]): RowBinding {
    const record = recordOf(shape);
    const at = { readers, keepsAll: true };
    const valuesOf = (value: unknown) =>
      shape.kind === "record" ? (value as unknown[] | null) : [value];
    if (struct === null) {
      const binding = bindFields(this.#root, record.fields, at);
      return {
        sequence: binding.sequence,
        write(value, notes, store) {
          const values = valuesOf(value);
          if (values !== null) binding.write(values, notes, store);
        },
      };
    }
    const column = this.#root.ownColumn(struct.key, record, struct.name);
    const { sequence, convert } = bindType(column, record, at);
    return {
      sequence: Math.max(sequence, column.sequence),
      write(value, notes, store) {
        const values = valuesOf(value);
        if (values !== null) store(column, convert?.(values, notes));
      },
    };
  }
}

/** A value that is not a record counts as one with the field `value`. */
function recordOf(shape: Shape): Extract<Shape, { kind: "record" }> {
  return shape.kind === "record" ? shape : { kind: "record", fields: [["value", shape]] };
}
