// The names that Spark, DuckDB, pyarrow, Polars, Trino, BigQuery, Iceberg and Delta all accept.

const commonNames = "offset|timestamp|key|headers|value|schema_id|tombstone|error";

/** The columns that the export adds to a row, in the destinations of each version. */
const ownNames = {
  1: new RegExp(`^_(partition|${commonNames})`, "i"),
  2: new RegExp(`^_(kafka_partition|${commonNames})|^record_date$`, "i"),
};

const bigQueryPrefixes = [
  ...["_partition", "_table_", "_file_", "_field_", "_row_timestamp", "__root__", "_colidentifier"],
  ...["_change_type", "_change_timestamp", "_change_sequence_number"],
];

/** BigQuery's external tables also refuse a leading digit. */
const reservedPrefix = new RegExp(`^([0-9]|${bigQueryPrefixes.join("|")})`, "i");

/** The metadata columns of Iceberg, Delta and Spark. */
const reservedNames: ReadonlySet<string> = new Set([
  ...["_file", "_pos", "_deleted", "_spec_id", "_row_id", "_last_updated_sequence_number"],
  ...["_change_ordinal", "_commit_snapshot_id", "_commit_version", "_commit_timestamp"],
  "_metadata",
]);

/** BigQuery allows 300 characters, and a name may still get a prefix and a suffix. */
const tooLong = /^(.{250}).+/u;

/** Returns the name of a field's column, unless another field has taken it. */
export function columnNameOf(field: string, at: { version: 1 | 2; isNested: boolean }): string {
  const name = at.version === 1 ? field : plainNameOf(field);
  const isOwn = !at.isNested && ownNames[at.version].test(name);
  const isReserved = reservedPrefix.test(name) || reservedNames.has(name.toLowerCase());
  if (!isOwn && (at.version === 1 || !isReserved)) return name;
  return name.startsWith("_") ? `field${name}` : `field_${name}`;
}

/** Names the struct column for keys or values with an unusual subject or message type. */
export function structNameOf(parts: readonly string[], version: 1 | 2): string {
  return version === 1 ? `_${parts.join(":")}` : plainNameOf(`_${parts.join("__")}`);
}

/** Delta refuses spaces, BigQuery most punctuation, and a dot selects a field of a struct. */
function plainNameOf(name: string): string {
  return name.replace(/[^\p{L}\p{M}\p{N}_]/gu, "_").replace(tooLong, "$1");
}
