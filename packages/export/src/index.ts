export type { FileEncoder, FileFormat } from "./format.ts";
