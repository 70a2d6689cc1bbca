import type { SchemaType } from "@sordini/model/schemas";

/** A value as JSON. A field named `id` is a 64-bit integer, which is written as a string here. */
export type Value = Readonly<Record<string, unknown>>;

export interface Version {
  readonly schema: string;
  readonly value: Value;
  /** What a reader with the last version gets. Default: `value`. */
  readonly readAs?: Value;
}

/** Schemas and values that every client writes, and that every client then reads. */
export interface Example {
  readonly name: string;
  readonly schemaType: SchemaType;
  readonly versions: readonly Version[];
  /** The schemas that each version refers to. The name of each is also its subject. */
  readonly references: readonly { readonly name: string; readonly schema: string }[];
  /** The Protobuf message, within the package `shop`. */
  readonly messageName?: string;
  /** A schema has one id for each way in which clients declare its map entries. Default: 1. */
  readonly formsMax?: number;
  /** Whether records name their schema by a guid in a header. */
  readonly hasGuidHeader?: boolean;
}

export function lastVersionOf({ versions }: Example): Version {
  return versions.at(-1) as Version;
}

/** A double cannot hold this number. */
const id = "9007199254740993";
const price = { cents: 995, currency: "EUR" };
const note = "Grüße";

const avroRecord = (name: string, fields: readonly object[]) =>
  JSON.stringify({ type: "record", name, namespace: "shop", fields });
const idField = { name: "id", type: "long" };

const avroEvolution: Example = {
  name: "avro-evolution",
  schemaType: "AVRO",
  references: [],
  versions: [
    {
      schema: avroRecord("Order", [idField, { name: "legacy", type: "int" }]),
      value: { id, legacy: 1 },
      readAs: { id, note: null, tags: [] },
    },
    {
      schema: avroRecord("Order", [
        idField,
        { name: "note", type: ["null", "string"], default: null },
        { name: "tags", type: { type: "array", items: "string" }, default: [] },
      ]),
      value: { id: `-${id}`, note, tags: ["gift"] },
    },
  ],
};

const avroMoney = avroRecord("Money", [
  { name: "cents", type: "int" },
  { name: "currency", type: { type: "enum", name: "Currency", symbols: ["USD", "EUR"] } },
]);

const avroReferences: Example = {
  name: "avro-references",
  schemaType: "AVRO",
  references: [{ name: "shop.Money", schema: avroMoney }],
  versions: [
    {
      schema: avroRecord("Order", [idField, { name: "price", type: "shop.Money" }]),
      value: { id, price },
    },
  ],
};

const jsonObject = (title: string, properties: object) =>
  JSON.stringify({ title, type: "object", properties, additionalProperties: false });
const count = { type: "integer" };

const jsonEvolution: Example = {
  name: "json-evolution",
  schemaType: "JSON",
  references: [],
  versions: [
    { schema: jsonObject("Order", { count }), value: { count: 1 } },
    { schema: jsonObject("Order", { count, note: { type: "string" } }), value: { count: 2, note } },
  ],
};

const jsonMoney = jsonObject("Money", { cents: count, currency: { enum: ["USD", "EUR"] } });
// kafkajs's client finds a referenced schema only by its `$id`.
const moneyUri = "https://example.com/money.json";

const jsonReferences: Example = {
  name: "json-references",
  schemaType: "JSON",
  references: [
    { name: moneyUri, schema: JSON.stringify({ $id: moneyUri, ...JSON.parse(jsonMoney) }) },
  ],
  versions: [{ schema: jsonObject("Order", { price: { $ref: moneyUri } }), value: { price } }],
};

const proto = (body: string) => `syntax = "proto3"; package shop; ${body}`;

const protobufEvolution: Example = {
  name: "protobuf-evolution",
  schemaType: "PROTOBUF",
  messageName: "Order",
  references: [],
  versions: [
    { schema: proto("message Order { int64 id = 1; }"), value: { id } },
    {
      schema: proto(
        "message Order { int64 id = 1; string note = 2; map<string, int32> lots = 3; }",
      ),
      value: { id: `-${id}`, note, lots: { a: 1 } },
    },
  ],
};

const protobufReferences: Example = {
  name: "protobuf-references",
  schemaType: "PROTOBUF",
  messageName: "Order",
  references: [
    {
      name: "money.proto",
      schema: proto("message Money { int32 cents = 1; string currency = 2; }"),
    },
  ],
  versions: [
    {
      schema: proto(`import "money.proto"; message Order {
        message Line { string note = 1; }
        int64 id = 1; Money price = 2; repeated Line lines = 3;
      }`),
      value: { id, price, lines: [{ note }] },
    },
  ],
};

const nestedMessage = (name: string, before: string): Example => ({
  name,
  schemaType: "PROTOBUF",
  messageName: "Order.Line",
  references: [],
  versions: [
    {
      schema: proto(`message Refund { string reason = 1; }
        message Order { ${before} message Line { int64 id = 1; } }`),
      value: { id },
    },
  ],
});

const withGuidHeader = (example: Example): Example => ({
  ...example,
  name: `${example.schemaType.toLowerCase()}-guid-header`,
  hasGuidHeader: true,
});

export const examplesWithReferences = [avroReferences, jsonReferences, protobufReferences];

export const examples: readonly Example[] = [
  avroEvolution,
  jsonEvolution,
  protobufEvolution,
  ...examplesWithReferences,
  nestedMessage("protobuf-nested", "message Gift { string note = 1; }"),
  {
    ...nestedMessage(
      "protobuf-nested-after-map",
      "map<string, int32> lots = 1; message Gift { string note = 1; }",
    ),
    formsMax: 3,
  },
  ...examplesWithReferences.map(withGuidHeader),
];
