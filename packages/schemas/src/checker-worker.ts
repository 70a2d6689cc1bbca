// The entry point of WorkerSchemaChecker's thread.
import type { ParseOptions, ResolvedSchema, SchemaPair } from "@sordini/model/schemas";
import { loadFormat } from "./load-format.ts";
import { serveCalls, withoutDeadline } from "./worker/serve-calls.ts";

const functions = {
  async parse({ schema, options }: { schema: ResolvedSchema; options: ParseOptions }) {
    const format = await withoutDeadline(() => loadFormat(schema.schemaType));
    return format.parse(schema, options);
  },
  async compare(pair: SchemaPair) {
    const format = await withoutDeadline(() => loadFormat(pair.reader.schemaType));
    return format.compare(pair);
  },
};

export type CheckerFunctions = typeof functions;

serveCalls(functions);
