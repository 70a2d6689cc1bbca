import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";

// This module reads the compose files that are written for the images of Apache, Confluent and
// Bitnami. Besides its nodes, each has the services `create-topic` and `client`.

/** The directory of the compose files. Their bind mounts are in its subdirectory `secrets`. */
export const vendorDirectory = join(
  import.meta.dirname,
  "../../tools/chaos/test/containers/vendors",
);

export interface VendorFile {
  readonly name: string;
  readonly text: string;
  readonly nodes: readonly VendorNode[];
}

export interface VendorNode {
  readonly service: string;
  readonly environment: Readonly<Record<string, string>>;
  /** The one port that the node publishes. */
  readonly port: { readonly host: number; readonly container: number };
  /** The path of the named volume in the container, if the node has one. */
  readonly volume: string | undefined;
  readonly bindMounts: readonly { readonly source: string; readonly target: string }[];
}

interface Service {
  readonly environment?: readonly string[] | Readonly<Record<string, string | number>>;
  readonly ports?: readonly string[];
  readonly volumes?: readonly string[];
}

/** Reads all compose files in `vendorDirectory`. */
export function readVendorFiles(): VendorFile[] {
  const names = readdirSync(vendorDirectory).filter((name) => name.endsWith(".yml"));
  return names.map((name) => {
    const text = readFileSync(join(vendorDirectory, name), "utf8");
    const { services } = parse(text, { merge: true }) as { services: Record<string, Service> };
    const nodes = Object.entries(services).filter(([, service]) => service.ports !== undefined);
    return { name, text, nodes: nodes.map(([service, keys]) => nodeOf(service, keys)) };
  });
}

function nodeOf(
  service: string,
  { environment = {}, ports = [], volumes = [] }: Service,
): VendorNode {
  const [host, container] = ports.join().split(":");
  const mounts = volumes.map((volume) => {
    const [source = "", target = ""] = volume.split(":");
    return { source, target };
  });
  const variables = Array.isArray(environment)
    ? environment.map((line: string) => line.split(/=(.*)/s, 2))
    : Object.entries(environment);
  return {
    service,
    environment: Object.fromEntries(variables.map(([name, value]) => [name, String(value)])),
    port: { host: Number(host), container: Number(container) },
    volume: mounts.find(({ source }) => !source.startsWith("."))?.target,
    bindMounts: mounts.filter(({ source }) => source.startsWith(".")),
  };
}
