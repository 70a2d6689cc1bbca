import { SordiniError } from "../errors.ts";

/** Where a broker listens. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

/** Parses `host:port` addresses. Throws INVALID_CONFIG, quoting the first invalid one. */
export function parseBootstrap(
  bootstrap: string | readonly string[] | undefined,
): readonly Address[] {
  // An unset environment variable arrives as undefined. String() joins an array with commas.
  const items = String(bootstrap ?? "").split(",");
  const addresses = items.map((item) => item.trim()).filter((item) => item !== "");
  if (addresses.length === 0) {
    throw new SordiniError("INVALID_CONFIG", "bootstrap is empty. Pass at least one host:port.");
  }
  return addresses.map(parseAddress);
}

function parseAddress(text: string): Address {
  const [, bracketed, plain, digits] = /^(?:\[([^\]]+)\]|([^:[\]/\s]+)):(\d+)$/.exec(text) ?? [];
  const host = bracketed ?? plain;
  const port = Number(digits);
  if (host === undefined || !(port >= 1 && port <= 65_535)) {
    throw new SordiniError(
      "INVALID_CONFIG",
      `bootstrap must be host:port with a port from 1 to 65535, got "${text}"`,
    );
  }
  return { host, port };
}
