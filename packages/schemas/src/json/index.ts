// JSON Schema in drafts 4, 6, 7, 2019-09 and 2020-12.
import { bounded } from "@sordini/base";
import type { ResolvedSchema, Strictness } from "@sordini/model/schemas";
import type { ErrorObject } from "ajv";
import { parseFirstJson, parseJson, sortKeys, stringifyJson } from "../exact-json.ts";
import { describePath, incompatibility, joinPath } from "../field-path.ts";
import { explainingOverflow, SchemaError, type SchemaFormat } from "../format.ts";
import { fieldTypeOf } from "../typed.ts";
import { SchemaGraph } from "./graph.ts";
import { sampleJson } from "./sample.ts";
import { StructuralComparison } from "./structural/comparison.ts";
import { rootShapeOf } from "./structural/shapes.ts";
import { parsePayload, typedJson } from "./typed.ts";

export const jsonFormat: SchemaFormat = {
  parse(schema, { strictness = "default" } = {}) {
    new SchemaGraph().add(schema, strictness);
    const parse = strictness === "strict" ? parseJson : parseFirstJson;
    const json = parse(schema.schema, "The JSON schema");
    return { canonical: stringifyJson(json), normalized: stringifyJson(sortKeys(json)) };
  },

  compare({ reader, writer, strictness }) {
    const comparison = new StructuralComparison({ isLenient: strictness === "lenient" });
    const problems = comparison.compare({
      reader: rootShapeOf(reader),
      writer: rootShapeOf(writer),
    });
    const all = problems.map(({ path, reason }) => incompatibility(path, reason));
    return [...new Map(all.map((found) => [found.message, found])).values()];
  },

  /** Only `fromJson` validates, so that a record that violates its schema can still be shown. */
  codec(schema) {
    const validate = jsonValidator(schema);
    return {
      toJson: (payload) => stringifyJson(parsePayload(payload)),
      typed: () => typedJson(schema),
      fieldType: () => fieldTypeOf(typedJson(schema)),
      sample: ({ nowMs }) => JSON.stringify(sampleJson(schema, nowMs), null, 2),
      fromJson(text) {
        const compact = stringifyJson(parseJson(text, "The value"));
        validate(JSON.parse(compact));
        return new TextEncoder().encode(compact);
      },
      edit(_original, text) {
        const payload = new TextEncoder().encode(text);
        validate(JSON.parse(stringifyJson(parsePayload(payload))));
        return { payload, isExact: true };
      },
    };
  },
};

/**
 * Returns a function that throws SchemaError if a value does not match the schema. It does not
 * check `format`. It backtracks on patterns that RE2 does not support, so a broker must call it
 * only in a BoundedWorker. Throws SchemaError if the schema is invalid.
 */
export function jsonValidator(
  schema: ResolvedSchema,
  strictness: Strictness = "lenient",
): (value: unknown) => void {
  const graph = new SchemaGraph();
  const root = graph.add(schema, strictness);
  return explainingOverflow((value) => {
    const validate = graph.validator(root);
    if (validate(value)) return;
    const [{ instancePath, message = "is invalid", params }] = validate.errors as [ErrorObject];
    const steps = instancePath.split("/").slice(1);
    const path = steps
      .map((step) => (/^\d+$/.test(step) ? `[${step}]` : step))
      .concat((params["additionalProperty"] as string | undefined) ?? [])
      .reduce(joinPath, "");
    throw new SchemaError(
      `The value does not match its JSON schema at ${describePath(path)}: ${bounded(message)}`,
    );
  });
}
