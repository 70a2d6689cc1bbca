import { Prng } from "@sordini/base";
import { ClusterClient } from "@sordini/client/internal";
import { simulatedSockets } from "../../src/network/sdk-sockets.ts";
import { withoutRealWorld } from "../../src/world/forbidden.ts";
import { ScriptedBrokers } from "./scripted-brokers.ts";
import { TestNetwork } from "./test-network.ts";
import { VirtualTime } from "./virtual-time.ts";

export interface ClientWorld {
  readonly time: VirtualTime;
  readonly network: TestNetwork;
  readonly brokers: ScriptedBrokers;
  readonly client: ClusterClient;
}

/** Runs a real client against three scripted brokers in virtual time, and returns the trace. */
export async function inWorld(scenario: (world: ClientWorld) => Promise<void>): Promise<string[]> {
  const time = new VirtualTime();
  const network = new TestNetwork(time);
  const brokers = new ScriptedBrokers(network, [1, 2, 3]);
  const sockets = simulatedSockets({
    network,
    process: time.process,
    endpointOf: (nodeId) => brokers.endpoints.get(nodeId),
  });
  const runtime = {
    clock: time,
    timers: time,
    rng: new Prng(1),
    sockets,
  };
  const options = { bootstrap: "broker:1,broker:2,broker:3", requestTimeoutMs: 10_000 };
  const client = new ClusterClient(options, runtime);
  await withoutRealWorld(async () => {
    await scenario({ time, network, brokers, client });
    await time.wait(client.close({ timeoutMs: 0 }));
  });
  return network.trace;
}
