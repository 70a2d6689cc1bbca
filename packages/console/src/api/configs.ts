import type { Admin, ConfigEntry, ConfigResource } from "@sordini/client";

/** Returns a resource's configs by name. Their documentation is text, with code in backticks. */
export async function readConfigs(admin: Admin, resource: ConfigResource): Promise<ConfigEntry[]> {
  const entries = (await admin.describeConfigs([resource])).flatMap((each) => each.entries);
  if (await admin.isSordini()) return entries;
  return entries
    .map((entry) => ({ ...entry, documentation: withoutHtml(entry.documentation) }))
    .sort((a, b) => (a.key < b.key ? -1 : 1));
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
