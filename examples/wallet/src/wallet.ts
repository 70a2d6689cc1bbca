import { json, string } from "@sordini/client";
import { topology } from "@sordini/streams";

type Command = { id: string; type: "deposit" | "payout"; cents: number };
type Settlement = { id: string; type: "paid" | "cancelled"; reference: string };
type Payout = "pending" | "overdue" | Settlement["type"];
type Entry = Command & { reference: string; isBooked: boolean; payout?: Payout };
type Account = { balance: number; entries: Map<string, Entry> };
type Event = Entry & { balance: number };

const topic = <T>(name: string) => ({ name: `wallet-${name}`, key: string, value: json<T>() });
export const commands = topic<Command | Settlement>("commands");
export const events = topic<Event>("events");
export const bankCalls = topic<Event>("bank-calls");

const payoutMs = Number(process.env.PAYOUT_MS ?? 60_000);
const rememberMs = 86_400_000;
const isOpen = ({ payout }: Entry) => payout === "pending" || payout === "overdue";

export const wallet = topology("wallet", ({ stream }) => {
  const changes = stream(commands).process<Account, Event>("accounts", {
    onRecord(input, context) {
      const account: Account = context.get() ?? { balance: 0, entries: new Map() };
      let entry = account.entries.get(input.id);
      if ("reference" in input) {
        if (entry?.reference !== input.reference || !isOpen(entry)) return;
        entry.payout = input.type;
        if (input.type === "cancelled") account.balance += entry.cents;
        context.setTimeout(entry.id, rememberMs);
      } else if (entry === undefined) {
        const balance = account.balance + (input.type === "deposit" ? input.cents : -input.cents);
        const reference = `${context.key}.${input.id}.${context.timeMs}`;
        entry = { ...input, reference, isBooked: balance >= 0 && balance <= 1e15 };
        if (entry.isBooked) account.balance = balance;
        if (entry.isBooked && entry.type === "payout") entry.payout = "pending";
        account.entries.set(entry.id, entry);
        context.setTimeout(entry.id, isOpen(entry) ? payoutMs : rememberMs);
      }
      context.set(account);
      context.emit({ ...entry, balance: account.balance });
    },
    onTimeout(id, context) {
      const account = context.get() as Account;
      const entry = account.entries.get(id) as Entry;
      if (isOpen(entry)) {
        entry.payout = "overdue";
        context.emit({ ...entry, balance: account.balance });
        context.setTimeout(id, 10 * payoutMs); // It fires again until the bank has answered.
      } else account.entries.delete(id);
      context.set(account);
    },
  });
  changes.to(events);
  changes.filter(isOpen).to(bankCalls);
});
