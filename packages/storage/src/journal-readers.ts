// These readers examine a directory without opening it. A quorum recovery compares replicas with
// them, and the simulator finds the bytes that its fault injection corrupts.

export { readCheckpoint } from "./journal/checkpoint.ts";
export { type ScannedGroup, scanJournal } from "./journal/journal-scan.ts";
export { type DurableEnd, readDurableEnds } from "./recovery/durable-ends.ts";
