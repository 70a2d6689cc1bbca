import { trace } from "@opentelemetry/api";
import { type Client, type Consumer, SordiniError } from "@sordini/client";
import Fastify from "fastify";
import { z } from "zod";
import { Order, orders } from "./topics.ts";

const tracer = trace.getTracer("shop");

/** Creates the HTTP API. Its probes cover `parts`, which are consumers, queues and Streams apps. */
export function createApi(client: Client, parts: readonly Pick<Consumer, "probe">[]) {
  const api = Fastify();
  // A caller is waiting, so a send gives up well before the default of two minutes.
  const producer = client.producer({ deliveryTimeoutMs: 30_000 });

  api.post("/orders", async (request, reply) => {
    const { data: order, error } = Order.safeParse(request.body);
    if (error) return reply.code(400).send({ error: z.prettifyError(error) });
    const id = crypto.randomUUID();
    await tracer.startActiveSpan("checkout", (span) =>
      producer.send(orders, { key: id, value: order }).finally(() => span.end()),
    );
    return reply.code(202).send({ id });
  });

  // An order whose send has timed out may have been stored all the same.
  api.setErrorHandler((error, _request, reply) => {
    if (!(error instanceof SordiniError)) throw error;
    return reply.code(503).send({ error: error.code });
  });

  for (const [path, check] of [
    ["/live", "isAlive"],
    ["/ready", "isReady"],
  ] as const) {
    api.get(path, (_request, reply) => {
      const failed = parts.map((part) => part.probe()).filter((probe) => !probe[check]);
      return reply.code(failed.length === 0 ? 200 : 503).send(failed.map(({ reason }) => reason));
    });
  }
  return api;
}
