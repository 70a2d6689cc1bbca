import type { FileFormat } from "../format.ts";
import { jsonLinesFormat } from "./json-lines.ts";
import { type FormatOptions, TopicCodecs } from "./topic-codecs.ts";

export type { FormatOptions };

/** Returns the format with this name. Its library is loaded on first use. */
export async function loadFormat(
  name: "jsonl" | "parquet",
  options: FormatOptions,
): Promise<FileFormat> {
  if (name === "jsonl") return jsonLinesFormat(new TopicCodecs(options));
  return (await import("./parquet.ts")).parquetFormat(options);
}
