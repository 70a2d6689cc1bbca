import type { SecuritySettings } from "../settings.ts";

/** A problem with a TLS setting or a store. The message names the setting and the fix. */
export class TlsConfigError extends Error {
  override readonly name = "TlsConfigError";
}

/** Returns the value of a setting, or null if it is missing or empty. */
export function nonEmpty(settings: SecuritySettings, key: string): string | null {
  const value = settings.optional(key);
  return value === "" ? null : value;
}
