import { Client } from "@sordini/client";
import Fastify from "fastify";
import { z } from "zod";
import { bankCalls, commands, events, wallet } from "./wallet.ts";

const { SORDINI_BOOTSTRAP = "127.0.0.1:9092", BANK, PORT, INSTANCE, STATE_DIR } = process.env;
await using client = new Client({ bootstrap: SORDINI_BOOTSTRAP, clientId: INSTANCE ?? "wallet" });
const starting = wallet.start(client, { stateDir: STATE_DIR ?? `wallet-state-${PORT}` });
process.once("SIGTERM", () => void starting.then((started) => started.close()));
await using app = await starting;

const worker = client.queue(bankCalls).run(
  async ({ key, value: { id, reference, cents, payout } }) => {
    const url = `${BANK}/${payout === "pending" ? "pay" : "cancel"}/${reference}?cents=${cents}`;
    const response = await fetch(url, { method: "POST", signal: AbortSignal.timeout(10_000) });
    const type = z.enum(["paid", "cancelled"]).parse(await response.text());
    await client.producer().send(commands, { key, value: { id, type, reference } });
  },
  { concurrency: 100 },
);

const name = z.string().regex(/^[\w-]{1,64}$/);
const Request = z.object({
  params: z.object({ account: name }),
  headers: z.object({ "idempotency-key": name }),
  body: z.object({ type: z.enum(["deposit", "payout"]), cents: z.int32().positive() }),
});
await using api = Fastify({ forceCloseConnections: true });
api.post("/accounts/:account", async (request, reply) => {
  const { data, error } = Request.safeParse(request);
  if (error) return reply.code(400).send({ message: z.prettifyError(error) });
  const { params, headers, body } = data;
  const command = { key: params.account, value: { ...body, id: headers["idempotency-key"] } };
  const answer = await client.request(commands, command, { answers: events, timeoutMs: 5_000 });
  const { value, partition, offset } = answer;
  if (value?.type !== body.type || value.cents !== body.cents) {
    return reply.code(422).send({ message: "Another request has used this idempotency key." });
  }
  return reply.code(value.isBooked ? 200 : 409).send({ ...value, partition, offset });
});
console.log(`Listening on ${await api.listen({ host: "127.0.0.1", port: Number(PORT) })}`);
await Promise.race([app.stopped, worker]);
