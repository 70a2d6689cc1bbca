import { failure } from "@sordini/base";
import type { BrokerApi } from "@sordini/broker";
import { objectStorageOperations } from "@sordini/object-storage/feature";
import { queueOperations } from "@sordini/queues";

const operationsByFeature = { queues: queueOperations, "object storage": objectStorageOperations };

/** Completes a broker's API with methods that refuse the requests for features that it lacks. */
export function refusingMissingFeatures(api: BrokerApi): BrokerApi {
  const refusals = Object.entries(operationsByFeature).flatMap(([feature, rows]) => {
    const refusal = failure("UNSUPPORTED_VERSION", `This broker runs without ${feature}`);
    const missing = Object.keys(rows).filter((name) => !(name in api));
    return missing.map((name) => [name, () => Promise.resolve(refusal)] as const);
  });
  return refusals.length === 0 ? api : Object.setPrototypeOf(Object.fromEntries(refusals), api);
}
