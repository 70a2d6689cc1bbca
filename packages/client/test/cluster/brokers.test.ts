import { formatEndpoint } from "@sordini/base";
import { CallError, clientService } from "@sordini/rpc";
import { expect, test } from "vitest";
import { Brokers } from "../../src/cluster/brokers.ts";
import { Connections } from "../../src/cluster/connections.ts";
import { SordiniError } from "../../src/errors.ts";
import type { Address } from "../../src/runtime/address.ts";
import { systemRuntime } from "../../src/runtime/system-runtime.ts";
import type { Connection } from "../../src/runtime/transport.ts";

/** Returns the brokers h:1 and h:2, whose unary calls are handled by `respond`. */
function twoBrokers(respond: (address: Address) => object, closed: number[] = []): Brokers {
  const connect = (address: Address) =>
    ({
      unary: async () => respond(address),
      close: () => closed.push(address.port),
    }) as unknown as Connection;
  const system = systemRuntime({ clientId: "test", connectTimeoutMs: 1_000 });
  const runtime = { ...system, transport: { connect } };
  return new Brokers({
    bootstrap: [1, 2].map((port) => ({ host: "h", port })),
    connections: new Connections(runtime, 1_000),
    runtime,
    requestTimeoutMs: 1_000,
  });
}

test("a new client whose login one broker refuses uses another", async () => {
  const brokers = twoBrokers(({ port }) => {
    if (port === 2) return { clusterId: "reached" };
    throw new CallError("unreachable", "the login failed", { securityProblem: "loginFailed" });
  });
  expect(await brokers.call(clientService.getMetadata, {})).toEqual({ clusterId: "reached" });
});

// An unregistered broker serves neither producer ids nor metadata. Each failure used to rotate the
// client, so two concurrent failures brought it back to the same broker.
test("a rejected call tries another broker even if a concurrent call already rotated", async () => {
  const requested: string[] = [];
  let onRequest = (): void => undefined;
  const brokers = twoBrokers((address) => {
    requested.push(formatEndpoint(address));
    onRequest();
    return { producer: address.port === 1 ? null : { producerId: 7 } };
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

test("the connection to a broker is closed once it has left and its calls have ended", async () => {
  const closed: number[] = [];
  const brokers = twoBrokers(() => ({}), closed);
  const call = { method: clientService.getMetadata, request: {}, ms: 1_000 };
  const callAt = (port: number) => brokers.callAt({ host: "h", port }, call);
  const fenced = { host: "h", port: 3, fenced: true };
  await Promise.all([1, 3, 4].map(callAt));
  const inFlight = callAt(5);
  brokers.setBrokers([fenced]);
  expect(closed).toEqual([4]);
  await inFlight;
  brokers.setBrokers([fenced]);
  expect(closed).toEqual([4, 5]);
});
