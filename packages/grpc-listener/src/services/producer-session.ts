import { type Failure, failure, isFailure } from "@sordini/base";
import type { ProducerIdentity } from "@sordini/model";
import type { BrokerApi, ProducerSession, RequestContext } from "@sordini/broker";
import type { ReceivedRequestOf, ServerStream, transactionService } from "@sordini/rpc";
import { toProducer } from "../translate/producer.ts";
import { refuseWith } from "../translate/refuse.ts";

type SessionMethod = typeof transactionService.session;

/** Serves the stream that tells the coordinator that a producer is alive. It has one request. */
export function serveProducerSession(
  broker: Pick<BrokerApi, "openProducerSession">,
  stream: ServerStream<SessionMethod>,
  context: RequestContext,
): void {
  let hasRequest = false;
  let isOpen = true;
  let session: ProducerSession | null = null;

  const close = (): void => {
    isOpen = false;
    session?.close();
    session = null;
  };
  const refuse = (reason: Failure): void => {
    if (!isOpen) return;
    close();
    refuseWith(stream, reason);
  };
  const open = async (request: ReceivedRequestOf<SessionMethod>): Promise<void> => {
    const producer = toProducer(request.producer);
    if (isFailure<ProducerIdentity>(producer)) return refuse(producer);
    const { transactionalId } = request;
    const events = { onEnded: refuse };
    const opened = await broker.openProducerSession(
      { transactionalId, ...producer, events },
      context,
    );
    if (isFailure<ProducerSession>(opened)) return refuse(opened);
    if (!isOpen) return opened.close();
    session = opened;
    stream.write({ graceMs: opened.graceMs });
  };

  stream.on("data", (request) => {
    if (hasRequest) return refuse(secondRequest);
    hasRequest = true;
    void open(request);
  });
  stream.on("end", () => {
    close();
    stream.end();
  });
  stream.on("error", close);
  stream.on("cancelled", close);
}

const secondRequest = failure("INVALID_REQUEST", "A producer sends only one request on a session");
