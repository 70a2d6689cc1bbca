import { disabledAudit } from "@sordini/model";
import { loadConfig } from "@sordini/server-config/load";
import { parseProperties } from "@sordini/server-config/properties";
import { expect, test } from "vitest";
import { createListenerContext } from "../../src/connections/listener-context.ts";
import { ListenerTls } from "../../src/connections/listener-tls.ts";
import { openNodeSecurity } from "../../src/node-security/node-security.ts";

const settings = `
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:9093
listeners=GRPC://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093
`;

test.each(["clients", "peers"] as const)(
  "one address cannot use the whole quota for %s",
  async (kind) => {
    const warnings: string[] = [];
    const silent = (): void => undefined;
    const log = {
      debug: silent,
      info: silent,
      error: silent,
      warn: (_: string, fields: unknown) => void warnings.push(JSON.stringify(fields)),
    };
    const { config } = loadConfig(parseProperties(settings, "server.properties"));
    const tls = await ListenerTls.open(config, log);
    const nodes = await openNodeSecurity(config, tls, log);
    const quota = createListenerContext(config, { log, audit: disabledAudit, tls, nodes })[kind];
    const connect = (address: string): boolean => {
      const admitted = quota.admit({ host: address, close: silent });
      admitted?.onIdle(false); // The connection has a call that never ends.
      admitted?.onPeerCall();
      return admitted !== null;
    };
    while (connect("greedy"));
    expect(connect("node")).toBe(true);
    // The warning names max.connections only where raising it would help.
    expect(warnings.join().includes("max.connections")).toBe(kind === "clients");
  },
);
