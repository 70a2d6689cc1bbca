// Protobuf schemas. A schema is `.proto` text or a base64 FileDescriptorProto.
//
//   text ───▶ parser.ts ─┐                                           ┌─▶ print.ts
//                        ├─▶ link.ts ─▶ validate.ts, options.ts ─────┼─▶ compatibility.ts
//   base64 ─▶ decode ────┘        (compile.ts runs these steps)      └─▶ codec.ts
import { toBinary } from "@bufbuild/protobuf";
import { FileDescriptorProtoSchema } from "@bufbuild/protobuf/wkt";
import type { ResolvedSchema } from "@sordini/model/schemas";
import { incompatibilitiesMax, SchemaError, type SchemaFormat } from "../format.ts";
import { createCodec } from "./codec.ts";
import { compareFiles } from "./compatibility.ts";
import { compileProto, isSerialized } from "./compile.ts";
import { printProto, type SourceDetails } from "./print.ts";

export { asciiText } from "../ascii-text.ts";
export { isBuiltInImport } from "./built-in.ts";
export { selectMessage } from "./codec.ts";
export { type CompiledSchema, compileProto } from "./compile.ts";
export { type IndexedFile, readIndexPath, writeIndexPath } from "./index-path.ts";
export { printProto } from "./print.ts";

export const protobufFormat: SchemaFormat = {
  parse(schema, { strictness = "default", isNormalizedByClient = false } = {}) {
    if (schema.schema.trim() === "") throw new SchemaError("The schema is empty.");
    let compiled = compileProto(schema, strictness);
    if (isSerialized(schema.schema)) {
      // A descriptor goes through its text, so that both forms obey the same rules and get one id.
      compiled = compileProto(
        { ...schema, schema: printProto(compiled.file, compiled) },
        strictness,
      );
    }
    const { file } = compiled;
    // When Java's client normalizes, its indexes skip the map entries in the text that it sent.
    const details: SourceDetails = isNormalizedByClient
      ? { ...compiled.details, explicitMapEntries: new Set() }
      : compiled.details;
    return {
      canonical: printProto(file, { details }),
      normalized: printProto(file, { details, normalize: true }),
      reordered: printProto(file, { details, normalize: true, mapsLast: true }),
    };
  },

  compare(pair) {
    const reader = compileProto(pair.reader).file;
    const writer = compileProto(pair.writer).file;
    const incompatibilities = [];
    for (const incompatibility of compareFiles({ reader, writer }, pair.strictness === "strict")) {
      if (incompatibilities.push(incompatibility) === incompatibilitiesMax) break;
    }
    return incompatibilities;
  },

  codec(schema) {
    return createCodec(compileProto(schema));
  },
};

/** Returns a schema as a base64 FileDescriptorProto, which REST calls `format=serialized`. */
export function serializeProto(schema: ResolvedSchema): string {
  const { proto } = compileProto(schema).file;
  return Buffer.from(toBinary(FileDescriptorProtoSchema, proto)).toString("base64");
}
