import { Client, type ClientOptions, NonRetriableError } from "@sordini/client";
import { createApi } from "./api.ts";
import type { Providers } from "./providers.ts";
import { salesTopology } from "./sales.ts";
import { failedOrders, mails, orders, revenue } from "./topics.ts";

export interface ShopOptions {
  readonly cluster: ClientOptions;
  readonly providers: Providers;
  /** Each instance needs its own directory. It has only a copy of the state in the cluster. */
  readonly stateDir: string;
  /** Default: a free port on this machine only. */
  readonly listen?: { readonly host: string; readonly port: number };
  readonly windowMs?: number;
  readonly digestCron?: string;
}

/** Starts one instance of the shop. Several instances share the work. */
export async function startShop(options: ShopOptions) {
  const { providers, stateDir, windowMs = 60_000, digestCron = "0 7 * * *" } = options;
  const client = new Client(options.cluster);
  const topics = [{ ...orders, partitions: 3 }, failedOrders, mails, revenue];
  await client.admin().createTopics(topics, { ifNotExists: true });

  const billing = client.consumer({ group: "shop.billing" });
  const mailer = client.queue(mails);
  const digest = { to: "owner@example.com", subject: "Your daily digest" };
  await mailer.repeat({ value: digest }, { id: "digest", cron: digestCron });
  const sales = await salesTopology(windowMs).start(client, { stateDir, idleMs: 5_000 });
  const api = createApi(client, [billing, mailer, sales]);
  const url = await api.listen(options.listen ?? { host: "127.0.0.1", port: 0 });

  const billed = billing.run(
    orders,
    async ({ key: id, value: order }) => {
      if (id === null || order === null) throw new NonRetriableError("The record is not an order");
      await providers.charge(order, id);
      // If this order is handled again after a crash, the id prevents a second receipt.
      const receipt = { to: order.email, subject: `Your receipt for ${order.item}` };
      await mailer.add({ value: receipt }, { id: `receipt-${id}` });
    },
    { concurrency: 3, retry: { attempts: 5 }, deadLetter: failedOrders },
  );
  const mailed = mailer.run((job) => providers.sendMail(job.value, job.id), { concurrency: 10 });

  /** Finishes the requests, records and jobs that are running. The client closes last. */
  async function close(): Promise<void> {
    await api.close();
    await sales.close();
    await client.close();
  }
  const stopped = Promise.all([billed, mailed, sales.stopped]);
  return { url, stopped, close, [Symbol.asyncDispose]: close };
}
