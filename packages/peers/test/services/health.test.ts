import type { healthService, ResponseOf } from "../../src/rpc/index.ts";
import { grpc } from "../../src/rpc/index.ts";
import { expect, test } from "vitest";
import { Health } from "../../src/services/health.ts";

const { ServingStatus } = grpc.health.v1.HealthCheckResponse;

/** Returns the statuses that a watcher receives, initially and when the server starts serving. */
function statusesFor(service: string): unknown[] {
  const health = new Health();
  const received: ResponseOf<typeof healthService.watch>[] = [];
  const call = {
    request: { service },
    on: () => undefined,
    write: (message: ResponseOf<typeof healthService.watch>) => received.push(message) > 0,
  };
  health.handlers().watch(call);
  health.setServing(true);
  return received.map(({ status }) => status);
}

test("a watcher of the server receives every change", () => {
  expect(statusesFor("")).toEqual([ServingStatus.NOT_SERVING, ServingStatus.SERVING]);
});

test("a watcher of an unknown service receives only SERVICE_UNKNOWN", () => {
  expect(statusesFor("flights")).toEqual([ServingStatus.SERVICE_UNKNOWN]);
});
