// The entry point for tests and the simulator. It exports the ports' contract tests, their
// in-memory implementations, and the journal readers that fault injection uses.

export { type ContractTest, filesContractTests } from "./contract/files-contract.ts";
export * from "./contract/key-value-contract.ts";
export * from "./contract/random-files.ts";
export * from "./contract/random-key-value.ts";
export { readCheckpoint } from "./journal/checkpoint.ts";
export { type ScannedGroup, scanJournal } from "./journal/journal-scan.ts";
export { type FileOperation, MemoryFiles } from "./memory/memory-files.ts";
export * from "./memory/memory-key-value.ts";
