// Names the columns of a topic. A name keeps its type for ever, since a reader that finds two types
// under one name casts one to the other, and may round. See docs/files/columns.md.
import type { Shape } from "@sordini/schemas/typed";

/** The type of a column. It has the fields of all the records that were bound to it. */
export interface ColumnType {
  readonly shape: Shape;
  readonly item: ColumnType | null;
  readonly fields: ColumnGroup | null;
}

export interface Column extends ColumnType {
  readonly name: string;
  /** The position in its group. */
  readonly index: number;
  /** Increases with each column of a topic, so that a file can tell which columns it has. */
  readonly sequence: number;
}

/** Stores the values of one shape in columns. */
export interface Binding {
  /** The highest sequence number of those columns. */
  readonly sequence: number;
  readonly convert: (value: unknown) => unknown;
}

export interface BoundField extends Binding {
  readonly column: Column;
}

type Fields = Extract<Shape, { kind: "record" }>["fields"];

/** What all groups of a topic share. */
export interface TopicColumns {
  /** The sequence number of the latest column. */
  sequence: number;
  /** Called when a field's name is taken, and its column gets a suffix. */
  readonly onSuffix: (field: string, column: string) => void;
}

/** The columns of a row or of a struct. It only grows. */
export class ColumnGroup {
  readonly columns: Column[] = [];
  readonly topic: TopicColumns;
  readonly #byField = new Map<string, Column>();
  /** DuckDB and Spark ignore the case of names. */
  readonly #lowerCaseNames = new Set<string>();

  constructor(topic: TopicColumns) {
    this.topic = topic;
  }

  /** Finds or adds the column of a field. A new one is called `name`, or else gets a suffix. */
  bind(field: string, shape: Shape, name = field): BoundField {
    const typeName = typeNameOf(shape);
    const key = `${typeName} ${field}`;
    const column = this.#byField.get(key) ?? this.#add(this.#freeName(name, typeName), shape);
    this.#byField.set(key, column);
    const { sequence, convert } = bindType(column, shape);
    return { column, sequence: Math.max(sequence, column.sequence), convert };
  }

  #freeName(wanted: string, typeName: string): string {
    let name = wanted || "_";
    for (let count = 1; this.#lowerCaseNames.has(name.toLowerCase()); count++) {
      name = `${wanted}__${typeName}${count === 1 ? "" : `_${count}`}`;
    }
    if (name !== (wanted || "_")) this.topic.onSuffix(wanted, name);
    return name;
  }

  #add(name: string, shape: Shape): Column {
    const sequence = ++this.topic.sequence;
    const column = { name, index: this.columns.length, sequence, ...this.#typeOf(shape) };
    this.columns.push(column);
    this.#lowerCaseNames.add(name.toLowerCase());
    return column;
  }

  #typeOf(shape: Shape): ColumnType {
    return {
      shape,
      item: "item" in shape ? this.#typeOf(shape.item) : null,
      fields: shape.kind === "record" ? new ColumnGroup(this.topic) : null,
    };
  }
}

/** Two shapes with the same name can share a column. */
function typeNameOf(shape: Shape): string {
  if (shape.kind === "decimal") return `decimal_${shape.precision}_${shape.scale}`;
  return "item" in shape ? `${shape.kind}_${typeNameOf(shape.item)}` : shape.kind;
}

const unchanged: Binding = { sequence: 0, convert: (value) => value };

function bindType(type: ColumnType, shape: Shape): Binding {
  if (shape.kind === "record") return bindStruct(type.fields as ColumnGroup, shape.fields);
  if (!("item" in shape)) return unchanged;
  const item = bindType(type.item as ColumnType, shape.item);
  if (item === unchanged) return unchanged;
  const convertEntry = (entry: unknown) => {
    const { key, value } = entry as { key: string; value: unknown };
    return { key, value: item.convert(value) };
  };
  const convert = shape.kind === "list" ? item.convert : convertEntry;
  return { sequence: item.sequence, convert: (items) => (items as unknown[] | null)?.map(convert) };
}

function bindStruct(group: ColumnGroup, fields: Fields): Binding {
  const bound = fields.map(([name, shape]) => group.bind(name, shape));
  return {
    sequence: Math.max(...bound.map(({ sequence }) => sequence)),
    convert(values) {
      if (values === null) return null;
      // A field may be called "constructor" or "__proto__".
      const struct = Object.create(null) as Record<string, unknown>;
      for (const [index, { column, convert }] of bound.entries()) {
        struct[column.name] = convert((values as unknown[])[index]);
      }
      return struct;
    },
  };
}
