import { inUnitOfSetting } from "@sordini/base/units";
import type { Admin, ConfigEntry, ConfigResource } from "@sordini/client";
import { EndpointError } from "./failures.ts";

/** Returns a resource's configs by name. Their documentation is text, with code in backticks. */
export async function readConfigs(admin: Admin, resource: ConfigResource): Promise<ConfigEntry[]> {
  const entries = (await admin.describeConfigs([resource])).flatMap((each) => each.entries);
  if (await admin.isSordini()) return entries;
  return entries
    .map((entry) => ({ ...entry, documentation: withoutHtml(entry.documentation) }))
    .sort((a, b) => (a.key < b.key ? -1 : 1));
}

/** Converts a value such as `7d` or `1GiB` to its config's unit, as the CLI does. */
export function toConfigValue(key: string, text: string): string {
  const value = inUnitOfSetting(key, text);
  if (typeof value === "string") return value;
  const message = `Invalid value "${text}" for ${key}. ${value.mistake}`;
  throw new EndpointError(message, { code: "INVALID_CONFIG" });
}

/** Sets a config, or removes it for null. Returns false if the resource already was that way. */
export async function setConfig(
  admin: Admin,
  change: { resource: ConfigResource; key: string; value: string | null },
): Promise<boolean> {
  const { resource, key } = change;
  const value = change.value === null ? null : toConfigValue(key, change.value);
  const entries = (await admin.describeConfigs([resource])).flatMap((each) => each.entries);
  const own = entries.find((entry) => entry.key === key && entry.source === resource.type);
  await admin.alterConfigs([{ resource, key, value }]);
  return value === null ? own !== undefined : own?.value !== value;
}

/** Kafka documents its configs in HTML. The page still treats the result only as text. */
function withoutHtml(html: string): string {
  return html
    .replace(/<\/?code>/g, "`")
    .replace(/<\/?(a|b|i|em|strong)\b[^<>]*>/g, "")
    .replace(/<\/?(p|br|ul|ol|li|pre)\b[^<>]*>/g, " ")
    .replaceAll("&lt;", "<")
    .replaceAll("&gt;", ">");
}
