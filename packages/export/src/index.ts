export type { FileEncoder, FileFormat } from "./format.ts";
export { type Destination, ExportError, type StagedFile, type Upload } from "./destination.ts";
export { type ExportOptions, exportTopic } from "./export-topic.ts";
export type { ExportedFile } from "./claim-chain.ts";
