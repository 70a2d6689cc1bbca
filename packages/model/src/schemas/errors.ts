import { type ErrorName, errorCode } from "@sordini/base";

/** Kafka's codes are below this number, and the codes of the schema registry are not. */
const registryCodeMin = 400;

/**
 * Returns the `error_code` that Confluent's REST API uses for an error of the schema registry, or
 * null for one of Kafka's errors. The first three digits of the code are the HTTP status.
 */
export function registryErrorCode(name: ErrorName): number | null {
  // Confluent has replaced 409 with this code. Our nodes and SDKs still exchange the old one.
  if (name === "INCOMPATIBLE_SCHEMA") return 40901;
  const code = errorCode(name);
  return code >= registryCodeMin ? code : null;
}
