import { isFailure } from "@sordini/base";
import type { FetchHandle, FetchPartition, FetchRequest } from "../api.ts";
import type { BrokerApi } from "./broker-api.ts";
import type { ClientCursor } from "./partition-operations.ts";

/** Fetches through a cursor that lives for one round. Tests and the simulator read this way. */
export function fetchOnce(broker: BrokerApi, request: FetchRequest): FetchHandle {
  const { caller, rack, partitions, ...round } = request;
  const cursor = broker.openCursor<FetchPartition>(caller, rack);
  if (isFailure<ClientCursor<FetchPartition>>(cursor)) {
    return { response: Promise.resolve(partitions.map(() => cursor)), cancel: () => undefined };
  }
  for (const partition of partitions) cursor.assign(partition);
  const context = { caller, timeoutMs: round.maxWaitMs };
  const response = broker.fetch({ cursor, round }, context).then((results) => {
    cursor.close();
    const found = new Map(results.map(({ requested, result }) => [requested, result]));
    return partitions.map((partition) => found.get(partition) ?? cursor.describe(partition));
  });
  return { response, cancel: () => cursor.close() };
}
