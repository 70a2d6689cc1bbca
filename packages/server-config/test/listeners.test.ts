import { describe, expect, test } from "vitest";
import { environmentProperties } from "../src/environment.ts";
import { loadConfig } from "../src/load.ts";
import { loadResolvingHosts } from "../src/read.ts";
import type { ServerConfig } from "../src/server-config.ts";

// These tests pass settings through the environment, as the Kafka images do.

const voters = "1@broker-1:9093";
const combined = {
  KAFKA_NODE_ID: "1",
  KAFKA_PROCESS_ROLES: "broker,controller",
  KAFKA_CONTROLLER_QUORUM_VOTERS: voters,
};
const broker = { ...combined, KAFKA_NODE_ID: "4", KAFKA_PROCESS_ROLES: "broker" };
const controller = { ...combined, KAFKA_PROCESS_ROLES: "controller" };
const twoListeners = {
  ...combined,
  KAFKA_LISTENERS: "INSIDE://:19092,OUTSIDE://:9092,CONTROLLER://:9093",
  KAFKA_ADVERTISED_LISTENERS: "INSIDE://broker-1:19092,OUTSIDE://localhost:29092",
  KAFKA_INTER_BROKER_LISTENER_NAME: "INSIDE",
  KAFKA_CONTROLLER_LISTENER_NAMES: "CONTROLLER",
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "CONTROLLER:PLAINTEXT,INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT",
};

function load(environment: Readonly<Record<string, string>>): ServerConfig {
  return loadConfig(environmentProperties(environment)).config;
}

describe("listeners", () => {
  test("each listener has its own advertised address, and one is used for replication", () => {
    expect(load(twoListeners)).toMatchObject({
      brokerListeners: [
        { name: "INSIDE", host: "0.0.0.0", port: 19092, advertised: { host: "broker-1" } },
        { name: "OUTSIDE", port: 9092, advertised: { host: "localhost", port: 29092 } },
      ],
      controllerListeners: [{ name: "CONTROLLER", host: "0.0.0.0", port: 9093 }],
      replicationListener: "INSIDE",
    });
  });

  test("a broker-only node leaves a controller listener closed, and warns", () => {
    const { config, notices } = loadConfig(environmentProperties({ ...twoListeners, ...broker }));
    expect(config.controllerListeners).toEqual([]);
    expect(config.brokerListeners.map(({ name }) => name)).toEqual(["INSIDE", "OUTSIDE"]);
    expect(notices.map(({ message }) => message)).toEqual([
      "Ignoring the listener CONTROLLER, because process.roles does not include controller",
      expect.stringContaining("The listener OUTSIDE://:9092 binds only 127.0.0.1"),
    ]);
  });

  test("advertised listeners bind all interfaces if listeners is not set", () => {
    const config = load({ ...broker, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://broker-4:9092" });
    expect(config.brokerListeners).toEqual([
      {
        name: "PLAINTEXT",
        host: "0.0.0.0",
        port: 9092,
        advertised: { host: "broker-4", port: 9092 },
      },
    ]);
  });

  test.each([
    ["localhost", "127.0.0.1"],
    ["127.0.0.2", "127.0.0.2"],
    ["[::1]", "::1"],
  ])("a listener that advertises %s binds %s, except in the image", async (advertised, host) => {
    const environment = {
      ...broker,
      KAFKA_ADVERTISED_LISTENERS: `INSIDE://broker-4:9092,LOCAL://${advertised}:9094`,
    };
    expect(load(environment).brokerListeners).toMatchObject([{ host: "0.0.0.0" }, { host }]);
    const { config } = await loadResolvingHosts({
      properties: environmentProperties(environment),
      environment: { SORDINI_CONTAINER: "true" },
    });
    expect(config.brokerListeners).toMatchObject([{ host: "0.0.0.0" }, { host: "0.0.0.0" }]);
  });

  test.each([
    ["1@localhost:9093", "127.0.0.1"],
    ["1@localhost:9093,2@controller-2:9093", "0.0.0.0"],
  ])("with the voters %s, a controller that advertises localhost binds %s", (listed, host) => {
    const config = load({
      ...controller,
      KAFKA_CONTROLLER_QUORUM_VOTERS: listed,
      KAFKA_ADVERTISED_LISTENERS: "CONTROLLER://localhost:9093",
    });
    expect(config.controllerListeners).toMatchObject([{ host }]);
  });

  describe("a listener without a host", () => {
    /** These are the listeners of Kafka's sample file. */
    const sample = {
      ...combined,
      KAFKA_CONTROLLER_QUORUM_VOTERS: "1@localhost:9093",
      KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093",
      KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093",
      SORDINI_HTTP_LISTENERS: "http://:8080",
    };
    const [local, all] = ["127.0.0.1", "0.0.0.0"];
    const hostsOf = ({ brokerListeners, controllerListeners, http }: ServerConfig) =>
      [...brokerListeners, ...controllerListeners, ...(http?.endpoints ?? [])].map(
        ({ host }) => host,
      );

    test.each([
      [{}, [local, local, local]],
      [{ KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://localhost:9092" }, [local, local, local]],
      [{ KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://broker-1:9092" }, [all, all, all]],
      [{ KAFKA_CONTROLLER_QUORUM_VOTERS: "1@localhost:9093,2@b:9093" }, [local, all, all]],
      [{ KAFKA_CONTROLLER_QUORUM_VOTERS: "1@127.0.0.2:9093" }, [local, "127.0.0.2", local]],
      [{ KAFKA_CONTROLLER_QUORUM_VOTERS: "1@[::1]:9093" }, [local, "::1", local]],
      [{ KAFKA_LISTENERS: "PLAINTEXT://0.0.0.0:9092,CONTROLLER://:9093" }, [all, local, all]],
      [{ SORDINI_HTTP_LISTENERS: "http://0.0.0.0:8080" }, [local, local, all]],
    ])("with %j, the broker, the controller and HTTP bind %j", (changed, hosts) => {
      expect(hostsOf(load({ ...sample, ...changed }))).toEqual(hosts);
    });

    test("binds loopback for a local voter beside a local broker, if nothing is advertised", () => {
      const { KAFKA_ADVERTISED_LISTENERS: _, ...unadvertised } = sample;
      const KAFKA_LISTENERS = `PLAINTEXT://${local}:9092,CONTROLLER://:9093`;
      expect(hostsOf(load({ ...unadvertised, KAFKA_LISTENERS }))).toEqual([local, local, local]);
    });

    test("binds all interfaces if it advertises the host name", () => {
      const { KAFKA_ADVERTISED_LISTENERS: _, ...unadvertised } = sample;
      const machine = { hostName: "broker-1", isOwnHost: () => true };
      const { config } = loadConfig(environmentProperties(unadvertised), machine);
      expect(hostsOf(config)).toEqual([all, all, all]);
    });

    test.each([
      [{}, [all, all, all]],
      [{ KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://localhost:9092" }, [all, all, all]],
      [
        { KAFKA_LISTENERS: `PLAINTEXT://${local}:1,CONTROLLER://${local}:9093` },
        [local, local, all],
      ],
    ])("binds all interfaces in the image, with %j", async (changed, hosts) => {
      const { config } = await loadResolvingHosts({
        properties: environmentProperties({ ...sample, ...changed }),
        environment: { SORDINI_CONTAINER: "true" },
      });
      expect(hostsOf(config)).toEqual(hosts);
    });

    test("says how to open it, for another container", () => {
      const { notices } = loadConfig(environmentProperties(sample));
      expect(notices).toEqual([
        {
          level: "info",
          message: expect.stringContaining("PLAINTEXT://0.0.0.0:9092 in listeners"),
        },
        { level: "info", message: expect.stringContaining("CONTROLLER://0.0.0.0:9093 in") },
        { level: "info", message: expect.stringContaining("http://0.0.0.0:8080 in sordini.http") },
      ]);
      const advised = {
        KAFKA_LISTENERS: "PLAINTEXT://0.0.0.0:9092,CONTROLLER://0.0.0.0:9093",
        SORDINI_HTTP_LISTENERS: "http://0.0.0.0:8080",
      };
      const opened = loadConfig(environmentProperties({ ...sample, ...advised }));
      expect([hostsOf(opened.config), opened.notices]).toEqual([[all, all, all], []]);
    });
  });

  test("the controller listener defaults to the port in the voter list", () => {
    const everywhere = { name: "CONTROLLER", host: "0.0.0.0", port: 9093 };
    const advertised = { KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://broker-1:9092" };
    expect(load({ ...combined, ...advertised })).toMatchObject({
      brokerListeners: [{ name: "PLAINTEXT", port: 9092 }],
      controllerListeners: [everywhere],
    });
    expect(load(controller)).toMatchObject({
      brokerListeners: [],
      controllerListeners: [everywhere],
    });
  });

  test("a broker without listener settings binds loopback", () => {
    expect(load(broker).brokerListeners).toMatchObject([
      { name: "PLAINTEXT", host: "127.0.0.1", port: 9092, advertised: { host: "127.0.0.1" } },
    ]);
  });

  test("a listener does not have to be advertised", () => {
    const listeners = "PLAINTEXT://a:1,LOCAL://127.0.0.1:2";
    const config = load({
      ...broker,
      KAFKA_LISTENERS: listeners,
      KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://a:1",
    });
    expect(config.brokerListeners).toMatchObject([
      { advertised: { host: "a" } },
      { advertised: null },
    ]);
    expect(config.internalListener).toMatchObject({ advertised: { host: "a" } });
  });

  test("a controller may have several listeners and has no replication listener", () => {
    const config = load({
      ...controller,
      KAFKA_LISTENERS: "CONTROLLER://:9093,CONTROLLER_2://:9094",
      KAFKA_CONTROLLER_LISTENER_NAMES: "CONTROLLER,CONTROLLER_2",
    });
    expect(config.brokerListeners).toEqual([]);
    expect(config.controllerListeners).toHaveLength(2);
    expect(config.replicationListener).toBeNull();
  });

  test("the inter-broker listener name is case-insensitive", () => {
    const named = { KAFKA_LISTENERS: "OUT://a:1,IN://a:2", KAFKA_INTER_BROKER_LISTENER_NAME: "in" };
    const config = load({ ...broker, ...named });
    expect(config).toMatchObject({ replicationListener: "IN", internalListener: null });
  });

  const here = { host: "127.0.0.1", advertised: { host: "127.0.0.1", port: 0 } };
  const local = { KAFKA_CONTROLLER_QUORUM_VOTERS: "1@localhost:9093" };
  const own: [string, Record<string, string>, object][] = [
    ["with a cluster on one machine", local, here],
    [
      "with one listener",
      { KAFKA_LISTENERS: "ANY://a:1" },
      { host: "a", advertised: { host: "a" } },
    ],
    [
      "with several",
      { ...local, KAFKA_LISTENERS: "OUT://127.0.0.1:1,PLAINTEXT://127.0.0.1:2" },
      here,
    ],
    [
      "advertised with the host of the client listener",
      { KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://broker-4:9092" },
      { host: "0.0.0.0", advertised: { host: "broker-4" } },
    ],
    [
      "with remote controllers",
      { KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_NODE_ID: "1" },
      { host: "0.0.0.0", advertised: { host: "broker-1" } },
    ],
  ];
  test.each(own)(
    "brokers open a separate replication listener by default: %s",
    (_, environment, found) => {
      const config = load({ ...broker, ...environment });
      expect(config.internalListener).toMatchObject({ port: 0, ...found });
      expect(config.replicationListener).toBe(config.internalListener?.name);
      const names = config.brokerListeners.map(({ name }) => name);
      expect(names).not.toContain(config.replicationListener);
    },
  );

  const controllers: [string, Record<string, string>, string][] = [
    ["a quorum on this machine", local, "127.0.0.1"],
    ["a remote quorum", {}, "0.0.0.0"],
    [
      "a remote advertised address",
      { ...local, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://broker-1:1" },
      "0.0.0.0",
    ],
    [
      "an explicit listener on all interfaces",
      { ...local, KAFKA_LISTENERS: "PLAINTEXT://127.0.0.1:1,CONTROLLER://0.0.0.0:9093" },
      "0.0.0.0",
    ],
  ];
  test.each(controllers)(
    "the controller's bind address depends on the configured hosts: %s",
    (_, environment, host) => {
      const config = load({ ...combined, ...environment });
      expect(config.controllerListeners).toMatchObject([{ name: "CONTROLLER", host, port: 9093 }]);
    },
  );
});

describe("the error for conflicting settings names the setting to change", () => {
  const cases: [string, Record<string, string>, string][] = [
    [
      "an inter-broker listener that does not exist",
      { ...twoListeners, KAFKA_INTER_BROKER_LISTENER_NAME: "PLAINTEXT" },
      "KAFKA_INTER_BROKER_LISTENER_NAME: inter.broker.listener.name=PLAINTEXT is not valid; " +
        "allowed: INSIDE or OUTSIDE (it must be an advertised broker listener)",
    ],
    [
      "an inter-broker listener that is the controller's",
      { ...twoListeners, KAFKA_INTER_BROKER_LISTENER_NAME: "CONTROLLER" },
      "allowed: INSIDE or OUTSIDE (a controller listener cannot be used between brokers)",
    ],
    [
      "no advertised broker listener",
      {
        ...combined,
        KAFKA_LISTENERS: "IN://a:1,CONTROLLER://a:2",
        KAFKA_ADVERTISED_LISTENERS: "CONTROLLER://a:2",
      },
      "inter.broker.listener.name is not set; allowed: an advertised listener",
    ],
    [
      "an advertised listener that is not in listeners",
      { ...twoListeners, KAFKA_ADVERTISED_LISTENERS: "INSIDE://b:1,OUTSIDE://b:2,EXTRA://b:3" },
      "allowed: only names of listeners (INSIDE, OUTSIDE, CONTROLLER), found EXTRA",
    ],
    [
      "an advertised host that is not routable",
      { ...broker, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://0.0.0.0:9092" },
      "advertised.listeners=PLAINTEXT://0.0.0.0:9092 is not valid; " +
        "allowed: a routable host for PLAINTEXT, found 0.0.0.0",
    ],
    [
      "0.0.0.0 without advertised.listeners",
      { ...broker, KAFKA_LISTENERS: "PLAINTEXT://0.0.0.0:9092" },
      "allowed: 0.0.0.0 only if advertised.listeners gives a routable host for PLAINTEXT",
    ],
    [
      "two listeners on one port",
      { ...broker, KAFKA_LISTENERS: "A://127.0.0.1:1,B://:1" },
      "allowed: a different port for each listener, but A and B both use 1",
    ],
    [
      "a listener that the protocol map leaves out",
      { ...twoListeners, KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "INSIDE:PLAINTEXT" },
      "allowed: an entry for the listener OUTSIDE",
    ],
    [
      "an unknown protocol",
      { ...broker, KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "IN:PLAINTEXT,OUT:TLS" },
      'as protocol, found "OUT:TLS"',
    ],
    [
      "a protocol given twice",
      { ...broker, KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: "IN:PLAINTEXT,in:SSL" },
      "allowed: one protocol for each listener, found two for IN",
    ],
    [
      "a controller-only node with a client listener",
      { ...controller, KAFKA_LISTENERS: "PLAINTEXT://a:1,CONTROLLER://a:2" },
      "allowed: no listener PLAINTEXT without process.roles=broker, unless it is in controller.",
    ],
    [
      "a broker without a listener",
      { ...combined, KAFKA_LISTENERS: "CONTROLLER://a:9093" },
      "allowed: a listener for the broker in addition to CONTROLLER",
    ],
  ];
  test.each(cases)("%s", (_, environment, message) => {
    expect(() => load(environment)).toThrow(message);
  });
});
