import { FairScheduler, type Timers } from "@sordini/base";
import type { BrokerApi } from "@sordini/broker";
import type { clientService, Handlers } from "@sordini/rpc";
import { produceResultsPerTurnMax } from "../limits.ts";
import { failureFields } from "../translate/results.ts";
import { callersBy } from "./callers.ts";
import { ConsumeSession } from "./consume.ts";
import { deleteRecords } from "./delete-records.ts";
import { initProducer } from "./init-producer.ts";
import { listOffsets } from "./list-offsets.ts";
import { MetadataAnswers } from "./metadata-answers.ts";
import { createResultBudget, ProduceSession } from "./produce.ts";

type TurnEnd = Pick<Timers, "soon">;

const realTurnEnd: TurnEnd = {
  soon: (callback) => {
    setImmediate(callback);
  },
};

/**
 * ClientService over the broker core. `listener` is the name under which clients find leaders;
 * `timers` say when a turn of the event loop ends, in another world than the real one.
 */
export function clientHandlers(
  broker: BrokerApi,
  listener: string,
  timers: TurnEnd = realTurnEnd,
): Handlers<typeof clientService> {
  const failed = failureFields(broker, listener);
  const owed = createResultBudget();
  const scheduler = new FairScheduler({ timers, costPerTick: produceResultsPerTurnMax });
  const metadata = new MetadataAnswers(broker, listener);
  const callerOf = callersBy(listener);

  return {
    produce: (stream) =>
      void new ProduceSession({ broker, scheduler, failed, owed }, stream, callerOf(stream)),
    consume: (stream) => void new ConsumeSession({ broker, failed }, stream, callerOf(stream)),
    initProducer: ({ known }, origin) => initProducer(broker, known, callerOf(origin)),
    getMetadata: (request, origin) => metadata.answer(request, origin.getPeer()),
    listOffsets: (request, origin) => listOffsets({ broker, failed }, request, callerOf(origin)),
    deleteRecords: (request, origin) =>
      deleteRecords({ broker, failed }, request, callerOf(origin)),
  };
}
