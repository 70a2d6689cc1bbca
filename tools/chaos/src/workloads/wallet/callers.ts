import { setTimeout as sleep } from "node:timers/promises";
import type { Chance } from "@sordini/toolkit/chance";
import type { Answer, Call, Command, EventValue, Position } from "./history.ts";

export const accounts = Array.from({ length: 120 }, (_, index) => `account-${index}`);

/** During an outage, new commands wait once this many have no answer. */
const unansweredMax = 200;
/** Some callers give up before the wallet does, so that a repeat races with its original. */
const deadlinesMs = [50, 2000, 8000, 8000];
const retryPauseMs = 250;
const repeatProbability = 0.2;

/** Sends each command to any instance, and repeats it until it has an answer, or by chance. */
export class Callers {
  readonly calls: Call[] = [];
  /** The number of answers so far. */
  answered = 0;
  readonly #chance: Chance;
  readonly #urls: () => readonly string[];
  readonly #running = new Set<Promise<void>>();
  #state: "sending" | "finishing" | "closed" = "sending";

  /** `urls` returns the addresses of the instances that are listening. */
  constructor(chance: Chance, urls: () => readonly string[]) {
    this.#chance = chance;
    this.#urls = urls;
  }

  /** True if every request has an answer. */
  get isIdle(): boolean {
    return this.#running.size === 0;
  }

  /** Resolves after `finish` or `close`. */
  async run(commandsPerSecond: number): Promise<void> {
    const chance = this.#chance;
    while (this.#state === "sending") {
      if (this.#running.size < unansweredMax) {
        // Payouts are more frequent than deposits, so that many would overdraw their account.
        const type = chance.isHit(0.4) ? "deposit" : "payout";
        this.send({ account: chance.pick(accounts), type, cents: chance.between(1, 1000) });
        if (chance.isHit(repeatProbability)) this.#start(chance.pick(this.calls));
      }
      await sleep(1000 / commandsPerSecond);
    }
  }

  send(command: Omit<Command, "id">): void {
    const call = { ...command, id: `command-${this.calls.length}`, attempts: 0, answers: [] };
    this.calls.push(call);
    this.#start(call);
  }

  /** Ends `run`. The commands without an answer are still repeated. */
  finish(): void {
    this.#state = "finishing";
  }

  async close(): Promise<void> {
    this.#state = "closed";
    await Promise.all(this.#running);
  }

  #start(call: Call): void {
    const running = this.#repeatUntilAnswered(call).finally(() => this.#running.delete(running));
    this.#running.add(running);
  }

  async #repeatUntilAnswered(call: Call): Promise<void> {
    while (this.#state !== "closed") {
      const urls = this.#urls();
      const answer = urls.length === 0 ? null : await this.#request(this.#chance.pick(urls), call);
      if (answer !== null) {
        call.answers.push(answer);
        this.answered++;
        return;
      }
      await sleep(retryPauseMs);
    }
  }

  /** Resolves to null if the outcome is unknown: after a deadline, a lost connection or a 5xx. */
  async #request(url: string, call: Call): Promise<Answer | null> {
    const { account, id, type, cents } = call;
    call.attempts++;
    try {
      const response = await fetch(`${url}/accounts/${account}`, {
        method: "POST",
        headers: { "content-type": "application/json", "idempotency-key": id },
        body: JSON.stringify({ type, cents }),
        signal: AbortSignal.timeout(this.#chance.pick(deadlinesMs)),
      });
      const { partition, offset, ...value } = (await response.json()) as EventValue & Position;
      return response.status >= 500 ? null : { status: response.status, partition, offset, value };
    } catch {
      return null;
    }
  }
}
