import { FairScheduler, isFailure, type Timers } from "@sordini/base";
import type { BrokerApi } from "@sordini/broker";
import type { clientService, Handlers } from "@sordini/rpc";
import { costPerTickMax } from "../limits.ts";
import { failureFields, outcome } from "../translate/results.ts";
import { ConsumeSession } from "./consume.ts";
import { MetadataResponses } from "./metadata-responses.ts";
import { deleteRecords, listOffsets } from "./offsets.ts";
import { contextsOn } from "./request-context.ts";
import { createResultBudget, ProduceSession } from "./produce.ts";

type TickTimers = Pick<Timers, "soon">;

const realTimers: TickTimers = {
  soon: (callback) => {
    setImmediate(callback);
  },
};

/** Implements ClientService on one listener of a broker. The simulator passes its own `timers`. */
export function clientHandlers(
  broker: BrokerApi,
  listener: string,
  timers: TickTimers = realTimers,
): Handlers<typeof clientService> {
  const failed = failureFields(broker, listener);
  const resultBudget = createResultBudget();
  const scheduler = new FairScheduler({ timers, costPerTick: costPerTickMax });
  const metadata = new MetadataResponses(broker);
  const contextOf = contextsOn(listener);

  return {
    produce: (stream) =>
      void new ProduceSession(
        { broker, scheduler, failed, resultBudget },
        stream,
        contextOf(stream).caller,
      ),
    consume: (stream) => void new ConsumeSession({ broker, failed }, stream, contextOf(stream)),
    async initProducer({ known }, origin) {
      const result = await broker.initProducer({ known }, contextOf(origin));
      return { ...outcome(result), producer: isFailure(result) ? null : result };
    },
    getMetadata: (request, origin) => metadata.respond(request, contextOf(origin)),
    listOffsets: (request, origin) => listOffsets(broker, request, contextOf(origin)),
    deleteRecords: (request, origin) =>
      deleteRecords(broker, request, contextOf(origin, request.timeoutMs)),
  };
}
