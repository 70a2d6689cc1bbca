import type { LogSink } from "@sordini/base";
import { type BrokerApi, ByteLedger, InboundTurns, type Source } from "@sordini/broker";
import { createRequestLedger, KafkaServer } from "@sordini/kafka-listener";
import type { SimProcess } from "../world/sim-process.ts";

export interface SimKafkaListenerOptions {
  readonly listener: string;
  readonly process: SimProcess;
  readonly broker: BrokerApi;
  readonly log: LogSink;
}

/**
 * Opens the production Kafka listener in a simulated process. Its budgets are small, so that a
 * handful of requests is enough to make a connection wait for memory or for its event-loop tick.
 */
export function openKafkaListener(options: SimKafkaListenerOptions): KafkaServer {
  const { listener, process, broker, log } = options;
  const now = () => process.monotonicMs();
  const soon = (callback: () => void) => process.soon(callback);
  const limits = {
    connectionBytesMax: 16 << 20,
    bytesMax: 64 << 20,
    connectionRoomBytes: 200,
    roomBytes: 1 << 20,
    shareBytes: 0,
    stallMsMax: Number.POSITIVE_INFINITY,
  };
  const server = new KafkaServer({
    listener,
    log,
    clock: process,
    timers: process,
    requestBytesMax: 1 << 20,
    idleMsMax: 60_000,
    budgets: {
      received: new ByteLedger({ ...limits, what: "requests have not started" }, now),
      unread: new ByteLedger({ ...limits, what: "responses are not read" }, now),
      atWork: createRequestLedger(process),
      inbound: new InboundTurns<Source>({
        bytesPerTurn: 400,
        msPerTurn: 1,
        soon,
        settled: soon,
        now,
      }),
    },
  });
  server.open(broker);
  return server;
}
