import { formatEndpoint } from "@sordini/base";
import { clientService } from "@sordini/rpc";
import { expect, test } from "vitest";
import { Brokers } from "../../src/cluster/brokers.ts";
import type { Connections } from "../../src/cluster/connections.ts";
import { SordiniError } from "../../src/errors.ts";
import type { Address } from "../../src/runtime/address.ts";
import { systemRuntime } from "../../src/runtime/system-runtime.ts";

// A broker that is kept out has no producer ids and no metadata: each refusal moved the client on,
// so that two of them brought it back, again and again.
test("a refused call asks another broker, also when others have moved on meanwhile", async () => {
  const asked: string[] = [];
  let onAsked = (): void => undefined;
  const connections = {
    reached: () => undefined,
    to: (address: Address) => ({
      streamCount: 0,
      connection: {
        unary: async () => {
          asked.push(formatEndpoint(address));
          onAsked();
          return { producer: address.port === 1 ? null : { producerId: 7 } };
        },
      },
    }),
  };
  const brokers = new Brokers({
    bootstrap: [1, 2].map((port) => ({ host: "h", port })),
    connections: connections as unknown as Connections,
    runtime: systemRuntime({ clientId: "test", connectTimeoutMs: 1_000 }),
    requestTimeoutMs: 1_000,
  });
  onAsked = () => {
    if (asked.length === 1) brokers.rotate();
  };
  const { producer } = await brokers.call(
    clientService.initProducer,
    {},
    {
      attemptMs: 1_000,
      errorIn: (answer) =>
        answer.producer === null ? new SordiniError("COORDINATOR_LOAD_IN_PROGRESS", "none") : null,
    },
  );
  expect([producer?.producerId, asked]).toEqual([7, ["h:1", "h:2"]]);
});
