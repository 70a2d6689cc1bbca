import { setTimeout as sleep } from "node:timers/promises";
import Fastify from "fastify";

const ledger = new Map<string, string>();
const bank = Fastify({ routerOptions: { maxParamLength: 200 } });
bank.post("/:call/:reference", async ({ params }) => {
  const { call, reference } = params as { call: string; reference: string };
  if (call === "cancel") await sleep(1_000);
  else if (reference.includes("slow")) await sleep(300_000);
  return ledger.getOrInsert(reference, call === "pay" ? "paid" : "cancelled");
});
const url = await bank.listen({ host: "127.0.0.1", port: Number(process.env.PORT) });
console.log(`Listening on ${url}`);
