import type { ControllerAddress, Endpoint } from "@sordini/base";
import { parseInteger, parseList, trimValue } from "./java-syntax.ts";

/** An entry of `listeners` or `advertised.listeners`. The host is "" where the entry has none. */
export interface ListenerEndpoint extends Endpoint {
  readonly name: string;
}

/** A listener of this server. Its host is the address to bind, and is never empty. */
export interface Listener extends ListenerEndpoint {
  /** The address that clients and other nodes are given; null if it is not advertised. */
  readonly advertised: Endpoint | null;
}

/** An entry of `controller.quorum.voters`. */
export type Voter = ControllerAddress;

/** Parses `NAME://host:port,...`. Throws an Error whose message says what would be valid. */
export function parseListeners(text: string): ListenerEndpoint[] {
  const listeners = parseList(text).map((item) => {
    const [, name, rest = ""] = /^([^\s:]+):\/\/(.*)$/.exec(item) ?? [];
    const address = parseHostAndPort(rest);
    if (name === undefined || address === null) {
      throw new Error(`NAME://host:port, found "${item}"`);
    }
    return { name: name.toUpperCase(), ...address };
  });
  const names = listeners.map(({ name }) => name);
  const twice = names.find((name, index) => names.indexOf(name) !== index);
  if (twice !== undefined) throw new Error(`each listener name once, found ${twice} twice`);
  return listeners;
}

/**
 * Parses `id@host:port,...` and sorts the voters by id. Throws an Error whose message says what
 * would be valid.
 */
export function parseVoters(text: string): Voter[] {
  const voters = new Map<number, Voter>();
  for (const item of parseList(text)) {
    const [, id = "", rest = ""] = /^([^@]*)@(.*)$/.exec(item) ?? [];
    const nodeId = Number(parseInteger(id) ?? -1);
    const address = parseRemoteAddress(rest);
    if (nodeId < 0 || nodeId > 0x7fff_ffff || address === null) {
      throw new Error(`id@host:port, found "${item}"`);
    }
    const earlier = voters.get(nodeId) ?? address;
    if (earlier.host !== address.host || earlier.port !== address.port) {
      throw new Error(`each voter id once, found ${nodeId} twice`);
    }
    voters.set(nodeId, { nodeId, ...address });
  }
  return [...voters.values()].sort((a, b) => a.nodeId - b.nodeId);
}

/** Parses `host:port,...`. Throws an Error whose message says what would be valid. */
export function parseBootstrapServers(text: string): Endpoint[] {
  return parseList(text).map((item) => {
    const address = parseRemoteAddress(item);
    if (address === null) throw new Error(`host:port, found "${item}"`);
    return address;
  });
}

/** In an address to connect to, Kafka ignores a `NAME://` prefix, and no host means localhost. */
function parseRemoteAddress(text: string): Endpoint | null {
  const address = parseHostAndPort(text.replace(/^[\w.%-]*:\/\//, ""));
  return address?.host === "" ? { ...address, host: "localhost" } : address;
}

/** The port follows the last colon, so the brackets around an IPv6 address are optional. */
function parseHostAndPort(text: string): Endpoint | null {
  const [, host, digits] = /^\[?([\w.%:-]*)\]?:(\d+)$/.exec(text) ?? [];
  const port = Number(digits);
  if (host === undefined || port > 65_535) return null;
  return { host: shortestForm(host), port };
}

/** Normalizes the IPv6 wildcard and loopback addresses, because hosts are compared as text. */
function shortestForm(host: string): string {
  if (!host.includes(":")) return host;
  if (/^[0:]+$/.test(host)) return "::";
  return /^[0:]+:0{0,3}1$/.test(host) ? "::1" : host;
}

const protocolNames = ["PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"];

/**
 * Parses `listener.security.protocol.map` into the protocol of each listener name. The map may name
 * listeners that do not exist, as Kafka's own server.properties does. Throws an Error whose message
 * says what would be valid.
 */
export function parseProtocols(text: string): ReadonlyMap<string, string> {
  const protocols = new Map<string, string>();
  for (const item of parseList(text)) {
    const colon = item.lastIndexOf(":");
    if (colon < 1) throw new Error(`NAME:PROTOCOL,..., found "${item}"`);
    const name = trimValue(item.slice(0, colon)).toUpperCase();
    const protocol = trimValue(item.slice(colon + 1)).toUpperCase();
    if (!protocolNames.includes(protocol)) {
      throw new Error(`${protocolNames.join(" or ")} as protocol, found "${item}"`);
    }
    if ((protocols.get(name) ?? protocol) !== protocol) {
      throw new Error(`one protocol for each listener, found two for ${name}`);
    }
    protocols.set(name, protocol);
  }
  return protocols;
}
