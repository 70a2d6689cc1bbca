import { expect, test } from "vitest";
import { openReception } from "../../src/connections/listener-context.ts";
import { loadConfig } from "../../src/config/load.ts";
import { parseProperties } from "../../src/config/properties.ts";

const settings = `
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:9093
listeners=GRPC://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093
`;

test.each(["clients", "peers"] as const)("no address takes all places of %s", (visitors) => {
  const said: string[] = [];
  const silent = (): void => undefined;
  const log = { debug: silent, info: silent, warn: (fact: string) => void said.push(fact) };
  const { config } = loadConfig(parseProperties(settings, "server.properties"));
  const admission = openReception(config, { ...log, error: silent })[visitors];
  const enter = (address: string): boolean => {
    const admitted = admission.admit({ address, sendAway: silent });
    admitted?.onIdle(false); // it has a call that does not end
    return admitted !== null;
  };
  while (enter("stranger"));
  expect(enter("node")).toBe(true);
  // A setting that does not concern other nodes is no advice about them.
  expect(said.join().includes("max.connections")).toBe(visitors === "clients");
});
