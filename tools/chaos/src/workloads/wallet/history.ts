// What a run of the wallet workload has observed. These types describe the example from outside.

export interface Command {
  readonly account: string;
  /** The idempotency key, which is unique in a run. */
  readonly id: string;
  readonly type: "deposit" | "payout";
  readonly cents: number;
}

export type Settlement = "paid" | "cancelled";

/** The value of a record in the events topic, which is also the body of an answer. */
export interface EventValue extends Omit<Command, "account"> {
  /** The payout's name at the bank. */
  readonly reference: string;
  readonly isBooked: boolean;
  readonly payout?: "pending" | "overdue" | Settlement;
  readonly balance: number;
}

export interface Position {
  readonly partition: number;
  readonly offset: number;
}

export interface WalletEvent extends Position {
  readonly account: string;
  /** Whether it answers a command. Timeouts and settlements have no request header. */
  readonly isAnswer: boolean;
  readonly value: EventValue;
}

export interface Answer extends Position {
  readonly status: number;
  readonly value: EventValue;
}

/** A command, and the answers to it and to its repeats. */
export interface Call extends Command {
  /** The number of requests, including those without an answer. */
  attempts: number;
  readonly answers: Answer[];
}

export interface BankEntry {
  readonly result: Settlement;
  readonly cents: number;
  /** Whether the other kind of call came too, after the first had decided the result. */
  isContested: boolean;
}

export interface WalletHistory {
  readonly calls: readonly Call[];
  /** The committed events, in the order of each partition. */
  readonly events: readonly WalletEvent[];
  /** The bank's ledger, by reference. */
  readonly bank: ReadonlyMap<string, BankEntry>;
}
