export * from "./backup.ts";
export * from "./backup-store.ts";
export * from "./data-object.ts";
export * from "./documents.ts";
export * from "./manifest.ts";
export * from "./names.ts";
export * from "./object-store.ts";
export * from "./retries.ts";
