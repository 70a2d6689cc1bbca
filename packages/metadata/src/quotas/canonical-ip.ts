import { parseAddress } from "../acls/addresses.ts";

/**
 * Returns the one spelling of an IP address that Java prints, or null if the text is not an
 * address. An IPv4-mapped IPv6 address becomes its IPv4 address, and a zone is dropped.
 */
export function canonicalIp(text: string): string | null {
  const [family, bits] = parseAddress(text)?.split(":") ?? [];
  if (bits === undefined) return null;
  const isIpv4 = family === "v4";
  const groups = bits.match(isIpv4 ? /.{8}/g : /.{16}/g) ?? [];
  const numbers = groups.map((group) => Number.parseInt(group, 2));
  return isIpv4 ? numbers.join(".") : numbers.map((number) => number.toString(16)).join(":");
}
