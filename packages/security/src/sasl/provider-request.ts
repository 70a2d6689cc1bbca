import type { IncomingMessage } from "node:http";
import type { SecuritySettings } from "../settings.ts";
import type { JaasEntry } from "./jaas.ts";
import { keySetTimeoutMs } from "./limits.ts";

export interface ProviderRequest {
  /** As in Kafka, their `ssl.*` options name the stores for an `https:` URL (KIP-768). */
  readonly jaasOptions: JaasEntry["options"];
  readonly headers?: Readonly<Record<string, string>>;
  /** Makes the request a POST. */
  readonly body?: string;
}

/**
 * Sends a request to an identity provider. It follows no redirect, which could lead from HTTPS to
 * HTTP. The stores are read each time, so a renewed file needs no restart. Throws TlsConfigError
 * if one is unusable.
 */
export async function requestProvider(
  url: URL,
  { jaasOptions, headers = {}, body }: ProviderRequest,
): Promise<IncomingMessage> {
  const isSecure = url.protocol === "https:";
  const { request } = await (isSecure ? import("node:https") : import("node:http"));
  const options = {
    ...(isSecure && (await readStores(jaasOptions))),
    method: body === undefined ? "GET" : "POST",
    headers: { accept: "application/json", "user-agent": "sordini", ...headers },
    signal: AbortSignal.timeout(keySetTimeoutMs),
  };
  return new Promise((resolve, reject) => {
    request(url, options, resolve).on("error", reject).end(body);
  });
}

async function readStores(jaasOptions: JaasEntry["options"]) {
  const { readKeyMaterial } = await import("../tls/key-material.ts");
  const settings: SecuritySettings = {
    optional: (key) => jaasOptions.get(key) ?? null,
    describe: (key) => `the JAAS option ${key}`,
  };
  return readKeyMaterial(settings);
}

export function isSuccess({ statusCode = 0 }: IncomingMessage): boolean {
  return statusCode >= 200 && statusCode < 300;
}
