import { once } from "node:events";
import type { Listener } from "@sordini/configs";
import { Health } from "@sordini/peers";
import * as rpc from "@sordini/peers/rpc";
import { loadConfig } from "@sordini/server-config/load";
import { parseProperties } from "@sordini/server-config/properties";
import { expect, onTestFinished, test } from "vitest";
import { createListenerContext } from "../../src/connections/listener-context.ts";
import { ListenerTls } from "../../src/connections/listener-tls.ts";
import { closeListeners, openListeners } from "../../src/listen.ts";

const settings = `
process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:9093
controller.listener.names=CONTROLLER
inter.broker.listener.name=PLAINTEXT
listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093`;
const ignore = (): void => undefined;
/** Stands for any long call between nodes. */
const peerMethod = { ...rpc.healthService.watch, path: "/test.PeerService/Watch" };

/** Opens a node's listeners with room for one client and two other nodes. */
async function openNode() {
  const { config } = loadConfig(parseProperties(settings, "server.properties"));
  const log = { debug: ignore, info: ignore, warn: ignore, error: ignore };
  const context = createListenerContext(config, {
    log,
    audit: { record: ignore },
    tls: await ListenerTls.open(config, log),
    nodes: { channelTo: () => ({}), policyOf: () => null },
  });
  context.clients.setLimits({ connectionsMax: 1, connectionsPerAddressMax: 1 });
  context.peers.setLimits({ connectionsMax: 2, connectionsPerAddressMax: 2 });
  const opened = await openListeners(
    [...config.brokerListeners, ...config.controllerListeners].map(onAnyPort),
    {
      listenerContext: context,
      audienceOf: ({ name }) => (name === "CONTROLLER" ? "peers" : "both"),
    },
  );
  onTestFinished(() => closeListeners(opened));
  for (const { server } of opened) {
    server.add(rpc.healthService, new Health().handlers());
    server.addForPeers({ watch: peerMethod }, { watch: new Health().handlers().watch });
  }
  return (listener: string, method: rpc.Method) => {
    const { port = 0 } = opened.find(({ name }) => name === listener) ?? {};
    return startCall(port, method);
  };
}

function onAnyPort(listener: Listener): Listener {
  return { ...listener, port: 0 };
}

/** Starts a call on a new connection, and resolves once it has received its first response. */
async function startCall(port: number, method: rpc.Method) {
  const grpcOptions = { "grpc.use_local_subchannel_pool": 1 };
  const channel = rpc.openChannel({ host: "127.0.0.1", port }, { grpcOptions });
  onTestFinished(() => channel.close());
  const call = { isOpen: true };
  const stream = rpc.openStream(channel, method).on("error", () => (call.isOpen = false));
  stream.end({} as never);
  await once(stream, "data");
  return call;
}

test.each(["PLAINTEXT", "CONTROLLER"])(
  "health watches on %s, which need no login, cannot take the connections of nodes",
  async (listener) => {
    const call = await openNode();
    for (const name of ["PLAINTEXT", listener, listener]) await call(name, rpc.healthService.watch);
    const node = await call("CONTROLLER", peerMethod);
    const first = await call(listener, rpc.healthService.watch);
    await call(listener, rpc.healthService.watch);
    await expect.poll(() => first.isOpen).toBe(false);
    expect(node.isOpen).toBe(true);
  },
);
