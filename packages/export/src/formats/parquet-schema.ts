import type { ScalarKind } from "@sordini/schemas/typed";
import type { SchemaElement } from "hyparquet-writer";
import type { Column, ColumnType } from "./columns.ts";

type Leaf = Omit<SchemaElement, "name">;

const scalars: Readonly<Record<ScalarKind, Leaf>> = {
  boolean: { type: "BOOLEAN" },
  int: { type: "INT32" },
  long: { type: "INT64" },
  double: { type: "DOUBLE" },
  string: { type: "BYTE_ARRAY", converted_type: "UTF8", logical_type: { type: "STRING" } },
  bytes: { type: "BYTE_ARRAY" },
  json: { type: "BYTE_ARRAY", converted_type: "JSON", logical_type: { type: "JSON" } },
  date: { type: "INT32", converted_type: "DATE", logical_type: { type: "DATE" } },
  time: { type: "INT64", logical_type: { type: "TIME", isAdjustedToUTC: false, unit: "MICROS" } },
  timestamp: { ...timestamp("MICROS", true), converted_type: "TIMESTAMP_MICROS" },
  timestamp_ns: timestamp("NANOS", true),
  local_timestamp: timestamp("MICROS", false),
  local_timestamp_ns: timestamp("NANOS", false),
};

/** Returns how a column stores its values, or undefined if it is nested. */
export function physicalTypeOf({ shape }: ColumnType): SchemaElement["type"] {
  if (shape.kind === "decimal") return shape.precision === 18 ? "INT64" : "FIXED_LEN_BYTE_ARRAY";
  return "item" in shape || shape.kind === "record" ? undefined : scalars[shape.kind].type;
}

/** Polars reads a column of the type JSON as bytes, so this makes it text. */
export function withJsonAsText(element: SchemaElement): SchemaElement {
  return element.converted_type === "JSON" ? { ...element, ...scalars.string } : element;
}

/** Returns Parquet's schema for these columns, which lists a tree from the top down. */
export function parquetSchemaOf(columns: readonly Column[]): SchemaElement[] {
  const elements = columns.flatMap((column) => elementsOf(column.name, column));
  return [{ name: "root", num_children: columns.length }, ...elements];
}

function elementsOf(name: string, { shape, item, fields }: ColumnType): SchemaElement[] {
  const own = { name, repetition_type: "OPTIONAL" } as const;
  switch (shape.kind) {
    case "record": {
      const children = fields?.columns ?? [];
      const inner = children.flatMap((column) => elementsOf(column.name, column));
      return [{ ...own, num_children: children.length }, ...inner];
    }
    case "list":
      return [
        { ...own, converted_type: "LIST", num_children: 1 },
        { name: "list", repetition_type: "REPEATED", num_children: 1 },
        ...elementsOf("element", item as ColumnType),
      ];
    case "map":
      return [
        { ...own, converted_type: "MAP", num_children: 1 },
        { name: "key_value", repetition_type: "REPEATED", num_children: 2 },
        { name: "key", repetition_type: "REQUIRED", ...scalars.string },
        ...elementsOf("value", item as ColumnType),
      ];
    case "decimal": {
      const { precision, scale } = shape;
      const storage: Leaf =
        precision === 18 ? { type: "INT64" } : { type: "FIXED_LEN_BYTE_ARRAY", type_length: 16 };
      return [{ ...own, ...storage, converted_type: "DECIMAL", precision, scale }];
    }
    default:
      return [{ ...own, ...scalars[shape.kind] }];
  }
}

function timestamp(unit: "MICROS" | "NANOS", isAdjustedToUTC: boolean): Leaf {
  return { type: "INT64", logical_type: { type: "TIMESTAMP", isAdjustedToUTC, unit } };
}
