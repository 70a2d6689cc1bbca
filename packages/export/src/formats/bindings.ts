// Decides which columns get the fields of a record. Besides its own, a record fills those of the
// other versions of its schema, with the values that their consumers would read.
import type { Fields, ReadNotes, Shape } from "@sordini/schemas/typed";
import type { Column, ColumnGroup, ColumnType } from "./columns.ts";
import { type Convert, conversionOf } from "./conversions.ts";

/** A type as another version of the schema has it. */
export interface Reader {
  readonly shape: Shape;
  /** Whether a field that widens to this version's field needs no column of its own. */
  readonly replaces: boolean;
  /** Only the newest version's defaults apply. */
  readonly isNewest: boolean;
}

export interface Readers {
  readonly readers: readonly Reader[];
  /** Whether these columns must hold all of the value. Otherwise they get what fits. */
  readonly keepsAll: boolean;
}

/** Stores the values of one shape in columns. */
interface Binding {
  /** The highest sequence number of those columns. */
  readonly sequence: number;
  /** It is null if the values stay as they are. */
  readonly convert: Convert | null;
}

export interface FieldsBinding {
  /** The highest sequence number of the columns. */
  readonly sequence: number;
  /** Calls `store` for each column whose value is not null. */
  write(values: readonly unknown[], notes: ReadNotes, store: Store): void;
}

export type Store = (column: Column, value: unknown) => void;

/** The field that fills a column. */
interface Source extends Readers {
  readonly index: number;
  readonly readers: Reader[];
}

/** Roughly the memory of a struct, and of each of its values. */
const structBytes = 128;
const memberBytes = 48;

/** Finds or adds the columns of a record's fields. */
export function bindFields(group: ColumnGroup, fields: Fields, at: Readers): FieldsBinding {
  const { sources, defaults } = matchFields(group, fields, at);
  const bound = Array.from(sources, ([column, source]) => {
    const binding = bindType(column, (fields[source.index] as Fields[0])[1], source);
    return { column, index: source.index, keepsAll: source.keepsAll, ...binding };
  });
  const constants = Array.from(defaults).flatMap(([column, shape]) => {
    const notes = { problem: null, extraBytes: 0 };
    const value = sources.has(column) ? null : (shape.readDefault?.(notes) ?? null);
    if (value === null) return [];
    const { sequence, convert } = bindType(column, shape, { readers: [], keepsAll: true });
    return { column, sequence, value: convert === null ? value : convert(value, notes) };
  });
  const sequences = [...bound, ...constants].map((each) =>
    Math.max(each.sequence, each.column.sequence),
  );
  return {
    sequence: Math.max(0, ...sequences),
    write(values, notes, store) {
      for (const { column, index, keepsAll, convert } of bound) {
        const value = values[index];
        if (value === null) continue;
        const { problem } = notes;
        const converted = convert === null ? value : convert(value, notes);
        if (!keepsAll) notes.problem = problem;
        if (converted !== null) store(column, converted);
      }
      for (const { column, value } of constants) if (value !== null) store(column, value);
    },
  };
}

function matchFields(group: ColumnGroup, fields: Fields, { readers, keepsAll }: Readers) {
  const sources = new Map<Column, Source>();
  const defaults = new Map<Column, Shape>();
  const replacements = new Map<number, Column>();
  const find = finderOf(fields);
  const indexes = new Map(fields.map(([name], index) => [name, index]));
  for (const reader of readers) {
    for (const [name, shape] of reader.shape.kind === "record" ? reader.shape.fields : []) {
      const column = group.columnOf(name, shape);
      const index = find(name, shape);
      if (index === undefined) {
        if (reader.isNewest) defaults.set(column, shape);
        continue;
      }
      const conversion = conversionOf((fields[index] as Fields[0])[1], column.shape);
      if (conversion === null) continue;
      // If versions disagree about a column's source, the newer one decides.
      const earlier = sources.get(column);
      const source = earlier?.index === index ? earlier : { index, readers: [], keepsAll: false };
      sources.set(column, source);
      source.readers.push({ ...reader, shape });
      // In Protobuf, another of the fields may have had this name, and needs the column.
      const isFree = (indexes.get(name) ?? index) === index;
      if (reader.replaces && conversion.isWidening && isFree) replacements.set(index, column);
    }
  }
  // Each field needs one column that holds all of it.
  for (const [index, [name, shape]] of keepsAll ? fields.entries() : []) {
    const column = replacements.get(index) ?? group.columnOf(name, shape);
    const source = sources.get(column);
    sources.set(column, {
      index,
      readers: source?.index === index ? source.readers : [],
      keepsAll,
    });
  }
  return { sources, defaults };
}

/** Returns a function that finds the field that another version's field is read from. */
function finderOf(fields: Fields): (name: string, shape: Shape) => number | undefined {
  const byKey = new Map(fields.map(([name, { number }], index) => [number ?? name, index]));
  const byAlias = new Map(
    fields.flatMap(([, { aliases = [] }], index) => aliases.map((alias) => [alias, index])),
  );
  return (name, { number, aliases = [] }) => {
    const known = [number ?? name, ...aliases].find((key) => byKey.has(key));
    return known === undefined ? byAlias.get(name) : byKey.get(known);
  };
}

/** The column's type must be able to hold the shape. */
export function bindType(type: ColumnType, shape: Shape, at: Readers): Binding {
  if (shape.kind === "record" && type.fields !== null) {
    return bindStruct(bindFields(type.fields, shape.fields, at));
  }
  if (!("item" in shape)) {
    return { sequence: 0, convert: conversionOf(shape, type.shape)?.convert ?? null };
  }
  const readers = at.readers.flatMap((reader) =>
    "item" in reader.shape ? { ...reader, shape: reader.shape.item } : [],
  );
  const item = bindType(type.item as ColumnType, shape.item, { readers, keepsAll: at.keepsAll });
  const { sequence, convert } = item;
  if (convert === null) return item;
  const convertItem: Convert = (value, notes) => (value === null ? null : convert(value, notes));
  const convertEntry: Convert = (entry, notes) => {
    const { key, value } = entry as { key: string; value: unknown };
    return { key, value: convertItem(value, notes) };
  };
  const each = shape.kind === "list" ? convertItem : convertEntry;
  return {
    sequence,
    convert: (items, notes) => (items as unknown[]).map((value) => each(value, notes)),
  };
}

function bindStruct(binding: FieldsBinding): Binding {
  return {
    sequence: binding.sequence,
    convert(values, notes) {
      // A field may be called "constructor" or "__proto__".
      const struct = Object.create(null) as Record<string, unknown>;
      notes.extraBytes += structBytes;
      binding.write(values as unknown[], notes, ({ name }, value) => {
        struct[name] = value;
        notes.extraBytes += memberBytes;
      });
      return struct;
    },
  };
}
