import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { containerDefaults } from "@sordini/server-config/container";
import { applyImageConventions } from "@sordini/server-config/images";
import { loadConfig } from "@sordini/server-config/load";
import { parseProperties } from "@sordini/server-config/properties";
import { describe, expect, test } from "vitest";
import { readVendorFiles, vendorDirectory, type VendorNode } from "./compose/vendor-files.ts";

// These tests load the settings of compose files that are written for the Kafka images, without a
// container engine. vendors.docker.test.ts runs the same files.

const imageFile = join(import.meta.dirname, "../deploy/server.properties");
const configFile = "/mnt/shared/config/server.properties";
const file = parseProperties(readFileSync(imageFile, "utf8"), "server.properties");

function load({ service, environment, volume, bindMounts }: VendorNode) {
  const onHost = (path: string): string => {
    const mount = bindMounts.find(({ target }) => path.startsWith(target));
    return mount ? join(vendorDirectory, mount.source, path.slice(mount.target.length)) : "";
  };
  const files = {
    // The key stores are generated later, so a file that is mounted on its own counts as present.
    exists: (path: string) =>
      bindMounts.some(({ target }) => target === path) || existsSync(onHost(path)),
    read: (path: string) => readFileSync(onHost(path), "utf8"),
  };
  const given = applyImageConventions({ configFile, file, environment, overrides: [], files });
  const mounts = volume === undefined ? [] : [{ path: volume, isPersistent: true }];
  const properties = [...given, ...containerDefaults({ mounts, directoriesWithData: [] }, given)];
  return loadConfig(properties, {
    hostName: service,
    isOwnHost: (host) => host === service,
    isContainer: true,
  });
}

describe.each(readVendorFiles())("$name", ({ name, nodes }) => {
  test.each(nodes)("$service is a voter that the host can reach, without a warning", (node) => {
    const { config, notices } = load(node);
    expect(notices.filter(({ level }) => level === "warn")).toEqual([]);
    expect(config.voters.map(({ host }) => host)).toEqual(nodes.map(({ service }) => service));
    expect(config.ownController?.host).toBe(node.service);
    expect(config.brokerListeners.find(({ port }) => port === node.port.container)).toMatchObject({
      host: "0.0.0.0",
      advertised: { host: "localhost", port: node.port.host },
    });
  });

  test("the data is in the volume, and the client listeners are as secure as the name says", () => {
    const isSecure = name.includes("sasl-ssl");
    for (const node of nodes) {
      const { logDirectory, brokerListeners, security } = load(node).config;
      expect(logDirectory).toMatch(new RegExp(`^${node.volume ?? "/tmp"}(/|$)`));
      for (const listener of brokerListeners) {
        expect(security.protocolOf(listener.name)).toBe(isSecure ? "SASL_SSL" : "PLAINTEXT");
        const password = security.forListener(listener.name).optional("ssl.keystore.password");
        expect(password).toBe(isSecure ? "store-secret" : null);
      }
    }
  });
});
