import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import type { Chance } from "@sordini/toolkit/chance";
import type { BankEntry } from "./history.ts";

/** The wallet cancels a payout after this time. */
export const payoutMs = 2000;

/**
 * A slow bank decides at once and responds after the timeout. A late one also decides only then, so
 * a cancel can overtake the payment. A silent one decides and never responds, and a deaf one loses
 * the call.
 */
const failures = ["slow", "late", "silent", "deaf"] as const;
type Failure = (typeof failures)[number];
const failureProbability = 0.4;

/** A bank at which the first call for a reference decides whether it is paid or cancelled. */
export class Bank implements AsyncDisposable {
  readonly ledger = new Map<string, BankEntry>();
  readonly #chance: Chance;
  readonly #server = createServer((request, response) => void this.#serve(request, response));
  readonly #failures = new Map<string, Failure | null>();
  #isHealed = false;
  #callsInProgress = 0;

  constructor(chance: Chance) {
    this.#chance = chance;
  }

  /** True if no call that has arrived can still change the ledger. */
  get isIdle(): boolean {
    return this.#callsInProgress === 0;
  }

  /** Resolves to the bank's URL. */
  async listen(): Promise<string> {
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Makes the bank respond to all further calls at once. */
  heal(): void {
    this.#isHealed = true;
    this.#failures.clear();
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (!this.#server.listening) return;
    const closed = this.#server[Symbol.asyncDispose]();
    this.#server.closeAllConnections();
    await closed;
  }

  async #serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname, searchParams } = new URL(request.url ?? "", "http://127.0.0.1");
    const [, call, reference = ""] = pathname.split("/");
    // Every repeat of a payment fails alike, or one of them would usually precede the cancel.
    const draw = () => this.#drawFailure();
    const failure = call === "pay" ? this.#failures.getOrInsertComputed(reference, draw) : draw();
    if (failure === "deaf") return;
    const result = call === "pay" ? "paid" : "cancelled";
    const cents = Number(searchParams.get("cents"));
    const delay = () => sleep(this.#chance.between(payoutMs / 2, payoutMs * 3));
    this.#callsInProgress++;
    if (failure === "late") await delay();
    const entry = this.ledger.getOrInsert(reference, { result, cents, isContested: false });
    if (entry.result !== result) entry.isContested = true;
    this.#callsInProgress--;
    if (failure === "slow") await delay();
    if (failure !== "silent") response.end(entry.result);
  }

  #drawFailure(): Failure | null {
    const isFailing = !this.#isHealed && this.#chance.isHit(failureProbability);
    return isFailing ? this.#chance.pick(failures) : null;
  }
}
