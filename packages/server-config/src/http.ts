import { type Endpoint, formatEndpoint } from "@sordini/base";
import { parseList, parseListeners } from "@sordini/configs";
import type { GivenSettings } from "./given-settings.ts";

/** The name of all HTTP listeners in logs, and in the prefix `listener.name.http.`. */
export const httpListenerName = "HTTP";

export interface HttpEndpoint extends Endpoint {
  readonly scheme: "http" | "https";
}

export type HttpAuthentication = "basic" | "bearer" | "certificate";

/** The validated `sordini.http.*` settings. */
export interface HttpConfig {
  readonly endpoints: readonly HttpEndpoint[];
  /**
   * The accepted kinds of credentials. If it is empty, the metrics, the console and the schema
   * registry follow the client listeners.
   */
  readonly authentication: readonly HttpAuthentication[];
  /** In lower case. Null if the setting is absent. */
  readonly allowedHosts: readonly string[] | null;
}

/**
 * Returns null if the node has no HTTP listener. An entry without a host binds `defaultHost`.
 * Throws ConfigError.
 */
export function readHttpConfig(given: GivenSettings, defaultHost: string): HttpConfig | null {
  const endpoints = givenHttpEndpoints(given).map((each) => ({
    ...each,
    host: each.host || defaultHost,
  }));
  if (endpoints.length === 0) return null;
  const key = "sordini.http.authentication";
  const authentication = parseList(given.optional(key) ?? "") as HttpAuthentication[];
  if (authentication.includes("certificate") && !endpoints.some(isHttps)) {
    throw given.invalid(key, "basic and bearer, because sordini.http.listeners has no https entry");
  }
  const allowedHosts = given.parsed("sordini.http.allowed.hosts", parseHostNames);
  return { endpoints, authentication, allowedHosts };
}

/** Returns the entries of `sordini.http.listeners`, whose hosts may be empty. */
export function givenHttpEndpoints(given: GivenSettings): HttpEndpoint[] {
  return given.parsed("sordini.http.listeners", parseEndpoints) ?? [];
}

export function isHttps({ scheme }: HttpEndpoint): boolean {
  return scheme === "https";
}

/** Formats an endpoint as a URL without a path. */
export function urlOf(endpoint: HttpEndpoint): string {
  return `${endpoint.scheme}://${formatEndpoint(endpoint)}`;
}

function parseEndpoints(text: string): HttpEndpoint[] {
  return parseList(text).map((item) => {
    const [listener] = /^https?:\/\/.*:\d+$/i.test(item) ? parseListeners(item) : [];
    if (listener === undefined) {
      throw new Error(`http://host:port or https://host:port, found "${item}"`);
    }
    const { name, host, port } = listener;
    return { scheme: name === "HTTPS" ? "https" : "http", host, port };
  });
}

function parseHostNames(text: string): string[] {
  const names = parseList(text.toLowerCase());
  const invalid = names.find((name) => !/^[\w.-]+$/.test(name));
  if (invalid !== undefined) throw new Error(`host names without a port, found "${invalid}"`);
  return names;
}
