export { type ContractTest, filesContractTests } from "./contract/files-contract.ts";
export * from "./contract/key-value-contract.ts";
export * from "./contract/object-store-contract.ts";
export * from "./contract/random-files.ts";
export * from "./contract/random-key-value.ts";
export * from "./memory/list-page.ts";
export { type FileOperation, MemoryFiles } from "./memory/memory-files.ts";
export * from "./memory/memory-key-value.ts";
export * from "./memory/memory-object-store.ts";
