/** The `ssl.*` settings of one listener, or of a client's properties file. */
export interface TlsSettings {
  /** Returns the value of a key such as `ssl.keystore.location`, or null if it has none. */
  optional(key: string): string | null;
  /** Returns the key as the user wrote it, for error messages. */
  describe(key: string): string;
}

/** A problem with a TLS setting or a store. The message names the setting and the fix. */
export class TlsConfigError extends Error {
  override readonly name = "TlsConfigError";
}

/** Returns the value of a setting, or null if it is missing or empty. */
export function nonEmpty(settings: TlsSettings, key: string): string | null {
  const value = settings.optional(key);
  return value === "" ? null : value;
}
