import { BoundedMap } from "@sordini/base";
import type { RecordSide, SchemaRegistry } from "@sordini/client";
import type { SchemaCodec } from "@sordini/schemas/format";
import type { Framed } from "@sordini/schemas/record-codecs";
import type { Shape, TypedCodec, TypedMessage } from "@sordini/schemas/typed";
import type { ColumnGroup } from "./columns.ts";
import type { FormatOptions, TopicCodecs } from "./topic-codecs.ts";

/** Writes a typed key or value into a row. */
interface RowBinding {
  /** The highest sequence number of the columns that it writes. */
  readonly sequence: number;
  write(value: unknown, row: unknown[]): void;
}

/** A schema, as the keys or the values of a topic use it. */
interface BoundSchema {
  readonly id: number;
  readonly typed: TypedCodec;
  bindingOf(message: TypedMessage): RowBinding;
}

interface SubjectUse {
  readonly side: RecordSide;
  readonly subject: string;
}

/** A user's field with such a name gets a prefix, so that it cannot take one of our columns. */
const reservedName = /^_(partition|offset|timestamp|key|headers|value|schema_id|tombstone|error)/i;
const versionsMax = 1_000;

/**
 * Gives schemas their columns. All versions of a subject are bound in their order, so that every
 * exporter chooses the same names, whichever records it has seen.
 */
export class SchemaColumns {
  readonly #root: ColumnGroup;
  readonly #codecs: TopicCodecs;
  readonly #options: FormatOptions;
  readonly #bound = {
    key: new WeakMap<SchemaCodec, BoundSchema>(),
    value: new WeakMap<SchemaCodec, BoundSchema>(),
  };
  /** The keys are a version and its subject. */
  readonly #versions = new BoundedMap<string, readonly TypedMessage[]>(versionsMax);

  constructor(root: ColumnGroup, codecs: TopicCodecs, options: FormatOptions) {
    this.#root = root;
    this.#codecs = codecs;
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

  /** Fetches the other versions of a schema. Rejects if the registry fails or denies that. */
  async load(side: RecordSide, frame: Framed | null): Promise<void> {
    if (this.has(side, frame)) return;
    const { id: given, codec, subject: asked } = frame as Framed & { codec: SchemaCodec };
    const { client, topic, signal } = this.#options;
    const registry = client.schemaRegistry();
    const usual = `${topic}-${side}`;
    const key = typeof given === "number" ? given : { guid: given };
    const { id, context = "" } = await registry.getSchema(key, { subject: asked, signal });
    const uses = await registry.listUses(id, { deleted: true, context, signal });
    const subjects = uses.map((each) => each.subject).sort();
    const isUsual = subjects.includes(context + usual);
    const subject = isUsual ? context + usual : subjects[0];
    const history = subject === undefined ? [] : await this.#historyOf(subject, registry);
    const use = { side, subject: isUsual ? usual : (subject ?? `${id}`) };
    const bindings = new Map<TypedMessage, RowBinding>();
    const bindingOf = (message: TypedMessage): RowBinding => {
      const known = bindings.get(message);
      if (known !== undefined) return known;
      const struct = this.#structOf(use, message);
      for (const each of history) {
        if (this.#structOf(use, each) === struct) this.#bind(struct, each.shape);
      }
      const binding = this.#bind(struct, message.shape);
      bindings.set(message, binding);
      return binding;
    };
    this.#bound[side].set(codec, { id, typed: codec.typed(), bindingOf });
  }

  async #historyOf(subject: string, registry: SchemaRegistry): Promise<TypedMessage[]> {
    const options = { deleted: true, signal: this.#options.signal };
    const history: TypedMessage[] = [];
    for (const version of await registry.listVersions(subject, options)) {
      const key = `${version} ${subject}`;
      let messages = this.#versions.get(key);
      if (messages === undefined) {
        const { id } = await registry.getVersion(subject, version, options);
        const codec = await this.#codecs.load(id, subject);
        messages = typeof codec === "string" ? [] : codec.typed().messages;
        this.#versions.set(key, messages);
      }
      history.push(...messages);
    }
    return history;
  }

  /**
   * Returns the name of the struct that holds a message's fields, or null if they are columns of
   * the row. Two subjects have no common order, so they cannot share names.
   */
  #structOf({ side, subject }: SubjectUse, { name, isExpected }: TypedMessage): string | null {
    if (!isExpected) return `_${side}:${subject}:${name}`;
    if (subject !== `${this.#options.topic}-${side}`) return `_${side}:${subject}`;
    return side === "key" ? "_key_fields" : null;
  }

  #bind(struct: string | null, shape: Shape): RowBinding {
    const isRecord = shape.kind === "record";
    const fields = isRecord ? shape.fields : [["value", shape] as const];
    const valuesOf = (value: unknown) => (isRecord ? (value as unknown[] | null) : [value]);
    if (struct !== null) {
      const { column, sequence, convert } = this.#root.bind(
        `_ ${struct}`,
        { kind: "record", fields },
        struct,
      );
      return {
        sequence,
        write: (value, row) => void (row[column.index] = convert(valuesOf(value))),
      };
    }
    const bound = fields.map(([name, each]) =>
      this.#root.bind(`field ${name}`, each, reservedName.test(name) ? `field${name}` : name),
    );
    return {
      sequence: Math.max(...bound.map(({ sequence }) => sequence)),
      write(value, row) {
        const values = valuesOf(value);
        if (values === null) return;
        bound.forEach(({ column, convert }, index) => (row[column.index] = convert(values[index])));
      },
    };
  }
}
