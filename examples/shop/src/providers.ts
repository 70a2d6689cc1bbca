import { NonRetriableError } from "@sordini/client";
import type { Mail, Order } from "./topics.ts";

/**
 * The services outside the shop. A call can be repeated after a crash, so each has an id that the
 * provider can use as its idempotency key.
 */
export interface Providers {
  charge(order: Order, id: string): Promise<void>;
  sendMail(mail: Mail, id: string): Promise<void>;
}

/** Prints what a payment provider and a mail server would do. */
export const printingProviders: Providers = {
  async charge({ email, cents }) {
    if (cents > 100_000) throw new NonRetriableError(`The card of ${email} was declined`);
    console.log(`charged ${email} ${cents} cents`);
  },
  async sendMail({ to, subject }) {
    console.log(`mailed ${to}: ${subject}`);
  },
};
