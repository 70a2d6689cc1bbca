import { readFileSync } from "node:fs";
import type { Security } from "../adapter.ts";

/** Returns the options of `tls.connect`, which the npm clients and Sordini's SDK accept. */
export function nodeTlsOptions({ caFile, certificate }: Security) {
  const ca = readFileSync(caFile, "utf8");
  if (certificate === undefined) return { ca };
  const { certFile, keyFile } = certificate;
  return { ca, cert: readFileSync(certFile, "utf8"), key: readFileSync(keyFile, "utf8") };
}
