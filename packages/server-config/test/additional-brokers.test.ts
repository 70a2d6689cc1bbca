import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, normalize } from "node:path";
import { withForwardSlashes } from "@sordini/platform";
import { logDirectoryName } from "@sordini/storage";
import * as fc from "fast-check";
import { expect, onTestFinished, test } from "vitest";
import { refuseAbandonedBrokers } from "../src/abandoned-brokers.ts";
import { processConfigsOf } from "../src/additional-brokers.ts";
import { loadConfig } from "../src/load.ts";
import { parseProperties } from "../src/properties.ts";

const combined = `
process.roles=broker,controller
node.id=2
controller.quorum.voters=2@kafka-2:9093
listeners=PLAINTEXT://:9092,LOCAL://127.0.0.1:0,CONTROLLER://:9093
advertised.listeners=PLAINTEXT://kafka-2:19092
log.dirs=/data
metadata.log.dir=/metadata
sordini.http.listeners=http://:8080
sordini.audit.log=/logs/audit.log
sordini.broker.count=3
`;

function configsOf(...lines: string[]) {
  const properties = parseProperties(combined + lines.join("\n"), "server.properties");
  const machine = { hostName: "machine", isOwnHost: () => false };
  return processConfigsOf(loadConfig(properties, machine).config);
}

test("the first broker keeps its settings, and the others derive theirs", () => {
  const [first, second, third] = configsOf();
  expect(first).toMatchObject({ nodeId: 2, isController: true, logDirectory: "/data" });
  expect(second).toMatchObject({ nodeId: 1002, hostId: "machine" });
  expect(third).toMatchObject({
    nodeId: 2002,
    isBroker: true,
    isController: false,
    controllerListeners: [],
    voters: first?.voters,
    logDirectory: normalize("/data/broker-2002"),
    brokerListeners: [
      { name: "PLAINTEXT", port: 9112, advertised: { host: "kafka-2", port: 19112 } },
      { name: "LOCAL", port: 0, advertised: null },
    ],
    internalListener: first?.internalListener,
    serverId: 2,
    http: { endpoints: [{ port: 8100 }] },
  });
  expect(Object.fromEntries(third?.settings ?? [])).toMatchObject({
    "node.id": "2002",
    "process.roles": "broker",
    "advertised.listeners": "PLAINTEXT://kafka-2:19112",
    "sordini.audit.log": normalize("/logs/audit-2002.log"),
  });
});

test("ids never collide between machines, and stay the same when brokers are added", async () => {
  const idsOf = (nodeId: number, count: number): number[] =>
    configsOf(
      `node.id=${nodeId}`,
      `controller.quorum.voters=${nodeId}@kafka:9093`,
      `sordini.broker.count=${count}`,
    ).map((config) => config.nodeId);
  const machines = fc.uniqueArray(fc.nat(999), { minLength: 2, maxLength: 3 });
  await fc.assert(
    fc.property(machines, fc.integer({ min: 1, max: 63 }), (nodeIds, count) => {
      const grown = nodeIds.map((nodeId) => idsOf(nodeId, count + 1));
      expect(new Set(grown.flat()).size).toBe(nodeIds.length * (count + 1));
      expect(idsOf(nodeIds[0] as number, count)).toEqual(grown[0]?.slice(0, count));
    }),
    { numRuns: 15 },
  );
});

test("with the default step, a broker skips the ports of earlier ones", () => {
  const ports = configsOf(
    "listeners=PLAINTEXT://:9092,CONTROLLER://:9192,LOCAL://:9292",
    "controller.quorum.voters=2@kafka-2:9192",
    "sordini.broker.count=64",
  ).map(({ brokerListeners }) => brokerListeners[0]?.port);
  expect(ports.slice(8, 12)).toEqual([9172, 9182, 9202, 9212]);
});

test.each([
  [["sordini.broker.id.step=2"], "Use a node.id below 2, or raise sordini.broker.id.step"],
  [
    ["sordini.broker.port.step=1"],
    "Listeners CONTROLLER of node 2 and PLAINTEXT of node 1002 would both use port 9093",
  ],
  [["sordini.broker.port.step=506"], "Listeners PLAINTEXT of node 2 and HTTP of node 2002"],
  [["sordini.broker.port.step=25000"], "PLAINTEXT of node 2002 would have port 69092"],
  [
    ["advertised.listeners=PLAINTEXT://kafka-2:19092,LOCAL://kafka-2:19102"],
    "Listeners LOCAL of node 2 and PLAINTEXT of node 1002 would both advertise kafka-2:19102",
  ],
  [["process.roles=controller", "listeners=CONTROLLER://:9093"], 'process.roles lacks "broker"'],
])("refuses %s", (lines, message) => {
  expect(() => configsOf(...lines)).toThrow(message);
});

test("each broker gets one entry of log.dirs, and no directory is abandoned", async () => {
  const root = withForwardSlashes(mkdtempSync(join(tmpdir(), "sordini-disks-")));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const disks = ["a", "b", "c"].map((name) => `${root}/${name}`);
  const start = async (count: number) => {
    const configs = configsOf(`log.dirs=${disks.join()}`, `sordini.broker.count=${count}`);
    await refuseAbandonedBrokers(configs[0]!, configs);
    return configs.map(({ logDirectory }) => logDirectory);
  };
  const addReplica = (directory: string) => {
    const log = logDirectoryName({ topicId: "B".repeat(21) + "A", partition: 0 });
    mkdirSync(join(root, directory, log), { recursive: true });
    writeFileSync(join(root, directory, "meta.properties"), "");
  };
  // The first disk is empty, as it is after a replacement.
  addReplica("b");
  addReplica("c");
  expect(await start(3)).toEqual(disks);
  await expect(start(2)).rejects.toThrow("list 2, use --brokers 3");
  await expect(start(1)).rejects.toThrow("holds 1 replica, but no broker would use it");
  addReplica("a/broker-1002");
  await expect(start(3)).rejects.toThrow(`now gives that broker ${disks[1]}`);
});
