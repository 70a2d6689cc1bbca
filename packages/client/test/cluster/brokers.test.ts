import { formatEndpoint } from "@sordini/base";
import { clientService } from "@sordini/rpc";
import { expect, test } from "vitest";
import { Brokers } from "../../src/cluster/brokers.ts";
import type { Connections } from "../../src/cluster/connections.ts";
import { SordiniError } from "../../src/errors.ts";
import type { Address } from "../../src/runtime/address.ts";
import { systemRuntime } from "../../src/runtime/system-runtime.ts";

// An unregistered broker serves neither producer ids nor metadata. Each failure used to rotate the
// client, so two concurrent failures brought it back to the same broker.
test("a rejected call tries another broker even if a concurrent call already rotated", async () => {
  const requested: string[] = [];
  let onRequest = (): void => undefined;
  const connections = {
    reached: () => undefined,
    to: (address: Address) => ({
      streamCount: 0,
      connection: {
        unary: async () => {
          requested.push(formatEndpoint(address));
          onRequest();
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
  onRequest = () => {
    if (requested.length === 1) brokers.rotate();
  };
  const { producer } = await brokers.call(
    clientService.initProducer,
    {},
    {
      attemptMs: 1_000,
      errorIn: (response) =>
        response.producer === null
          ? new SordiniError("COORDINATOR_LOAD_IN_PROGRESS", "none")
          : null,
    },
  );
  expect([producer?.producerId, requested]).toEqual([7, ["h:1", "h:2"]]);
});
