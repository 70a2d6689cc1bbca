/** The `ssl.*` and `sasl.*` settings of one listener, or of a client's properties file. */
export interface SecuritySettings {
  /** Returns the value of a key such as `ssl.keystore.location`, or null if it has none. */
  optional(key: string): string | null;
  /** Returns the key as the user wrote it, for error messages. */
  describe(key: string): string;
}

/** Splits the value of a list setting at commas, and drops the empty items. */
export function listOf(text: string | null): string[] {
  const items = (text ?? "").split(",").map((item) => item.trim());
  return items.filter((item) => item !== "");
}
