// Names the columns of a topic. A name keeps its type for ever, since a reader that finds two types
// under one name casts one to the other, and may round. See docs/files/columns.md.
import type { Shape } from "@sordini/schemas/typed";
import { columnNameOf } from "./column-names.ts";
import { portableShapeOf } from "./conversions.ts";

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

/** What all groups of a topic share. */
export interface TopicColumns {
  /** The destination's version. */
  readonly version: 1 | 2;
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
  readonly #isNested: boolean;

  constructor(topic: TopicColumns, { isNested = false } = {}) {
    this.topic = topic;
    this.#isNested = isNested;
  }

  /** Finds or adds the column of a user's field. A new one gets a suffix if its name is taken. */
  columnOf(field: string, given: Shape): Column {
    const { version } = this.topic;
    const shape = version === 1 ? given : portableShapeOf(given);
    return this.#byField.getOrInsertComputed(`field ${typeNameOf(shape)} ${field}`, () =>
      this.#add(columnNameOf(field, { version, isNested: this.#isNested }), shape),
    );
  }

  /** Finds or adds one of the export's own columns. */
  ownColumn(key: string, shape: Shape, name = key): Column {
    return this.#byField.getOrInsertComputed(`own ${key}`, () => this.#add(name, shape));
  }

  #freeName(wanted: string, typeName: string): string {
    let name = wanted || "_";
    for (let count = 1; this.#lowerCaseNames.has(name.toLowerCase()); count++) {
      name = `${wanted}__${typeName}${count === 1 ? "" : `_${count}`}`;
    }
    if (name !== (wanted || "_")) this.topic.onSuffix(wanted, name);
    return name;
  }

  #add(wanted: string, shape: Shape): Column {
    const name = this.#freeName(wanted, typeNameOf(shape));
    const sequence = ++this.topic.sequence;
    const column = { name, index: this.columns.length, sequence, ...this.#typeOf(shape) };
    this.columns.push(column);
    this.#lowerCaseNames.add(name.toLowerCase());
    return column;
  }

  #typeOf(shape: Shape): ColumnType {
    const isStruct = shape.kind === "record";
    return {
      shape,
      item: "item" in shape ? this.#typeOf(shape.item) : null,
      fields: isStruct ? new ColumnGroup(this.topic, { isNested: true }) : null,
    };
  }
}

/** Two shapes with the same name can share a column. */
function typeNameOf(shape: Shape): string {
  if (shape.kind === "decimal") return `decimal_${shape.precision}_${shape.scale}`;
  return "item" in shape ? `${shape.kind}_${typeNameOf(shape.item)}` : shape.kind;
}
