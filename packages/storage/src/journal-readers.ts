// The simulator uses these readers to find the bytes that its fault injection corrupts.

export { readCheckpoint } from "./journal/checkpoint.ts";
export { type ScannedGroup, scanJournal } from "./journal/journal-scan.ts";
