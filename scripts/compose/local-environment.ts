import { join } from "node:path";
import type { ComposeFile, ComposeService } from "./file.ts";

// Containers have their own host names and ports, but processes share one machine. Each port of
// each service is therefore mapped to a loopback port in every setting that mentions it.

/** Returns the port on 127.0.0.1 to which a service's `port` is mapped. */
export type LocalPorts = (service: string, port: number) => number;

/** Returns every port on which a service listens, as `service:port`. */
export function listeningPorts({ services }: ComposeFile): string[] {
  return services.flatMap(({ name, environment }) => {
    const listeners = [environment["KAFKA_LISTENERS"], environment["SORDINI_HTTP_LISTENERS"]];
    return [...listeners.join().matchAll(/:(\d+)/g)].map((match) => `${name}:${match[1]}`);
  });
}

/** Maps each listening port to one of the `free` ports. The result throws for any other port. */
export function assignPorts(file: ComposeFile, free: readonly number[]): LocalPorts {
  const assigned = new Map(listeningPorts(file).map((endpoint, index) => [endpoint, free[index]]));
  return (service, port) => {
    const found = assigned.get(`${service}:${port}`);
    if (found === undefined) throw new Error(`${service} does not listen on ${port}`);
    return found;
  };
}

/**
 * Returns the environment for running `service` as a process, with loopback addresses and with its
 * volumes below `volumesDirectory`. Throws if no service listens at one of the addresses.
 */
export function localEnvironment(
  file: ComposeFile,
  service: ComposeService,
  { localPorts, volumesDirectory }: { localPorts: LocalPorts; volumesDirectory: string },
): Record<string, string> {
  const entries = Object.entries(service.environment).map(([key, value]) => {
    const mapped = value.replaceAll(
      /(\/\/|@|^|,)([\w.-]*:\d+)/g,
      (_, before: string, address: string) => before + localAddress(key, address),
    );
    return [key, withLocalVolumes(mapped)] as const;
  });
  return Object.fromEntries(entries);

  function localAddress(key: string, address: string): string {
    const [host = "", port] = address.split(":");
    const target = targetOf(host, Number(port));
    if (target === null) throw new Error(`${service.name}: ${key}: no service at ${address}`);
    return `127.0.0.1:${localPorts(target.name, target.port)}`;
  }

  function targetOf(host: string, port: number): { name: string; port: number } | null {
    if (host === "" || host === "0.0.0.0") return { name: service.name, port };
    if (file.services.some(({ name }) => name === host)) return { name: host, port };
    if (host !== "localhost") return null;
    // For clients on the host, localhost refers to the published ports.
    const published = service.ports.find(({ hostPort }) => hostPort === port);
    return published === undefined ? null : { name: service.name, port: published.containerPort };
  }

  function withLocalVolumes(value: string): string {
    return service.volumes.reduce(
      (text, { volume, target }) => text.replaceAll(target, join(volumesDirectory, volume)),
      value,
    );
  }
}
