/**
 * Returns the one spelling of an IP address that Java prints, or null if the text is not an
 * address. An IPv4-mapped IPv6 address becomes its IPv4 address, and a zone is dropped.
 */
export function canonicalIp(text: string): string | null {
  if (!text.includes(":")) return parseIpv4(text)?.join(".") ?? null;
  const groups = parseIpv6(text.split("%")[0] as string);
  if (groups === null) return null;
  const expanded = groups.map((group) => group.toString(16)).join(":");
  if (!expanded.startsWith("0:0:0:0:0:ffff:")) return expanded;
  const mapped = groups.slice(6).flatMap((group) => [group >> 8, group & 0xff]);
  return mapped.join(".");
}

function parseIpv4(text: string): readonly number[] | null {
  if (!/^\d{1,3}(\.\d{1,3}){3}$/.test(text)) return null;
  const bytes = text.split(".").map(Number);
  return bytes.every((byte) => byte <= 0xff) ? bytes : null;
}

/** Returns the eight 16-bit groups of an address in the notation of RFC 4291, section 2.2. */
function parseIpv6(text: string): readonly number[] | null {
  const halves = withoutDots(text).split("::");
  const [head = [], tail = []] = halves.map((half) => (half === "" ? [] : half.split(":")));
  const omitted = 8 - head.length - tail.length;
  const hasEightGroups = halves.length === 1 ? omitted === 0 : halves.length === 2 && omitted > 0;
  if (!hasEightGroups) return null;
  const groups = [...head, ...Array.from({ length: omitted }, () => "0"), ...tail];
  if (!groups.every((group) => /^[0-9a-f]{1,4}$/i.test(group))) return null;
  return groups.map((group) => Number.parseInt(group, 16));
}

/** Rewrites an IPv4 address at the end of an IPv6 address as two groups. */
function withoutDots(text: string): string {
  const start = text.lastIndexOf(":") + 1;
  const bytes = parseIpv4(text.slice(start));
  if (bytes === null) return text;
  const hex = bytes.map((byte) => byte.toString(16).padStart(2, "0")).join("");
  return `${text.slice(0, start)}${hex.slice(0, 4)}:${hex.slice(4)}`;
}
