import type { Failure } from "@sordini/base";
import type { AskedCommand, Caller, GroupCall, GroupsApi, ReplyOf } from "@sordini/broker";
import { requestMsDefault } from "../limits.ts";

/**
 * What one connection asks of groups. A join, and a sync, are answered when the other members have
 * come as far; the answers to later requests of the connection wait behind them, as Kafka's do.
 */
export class GroupCalls {
  readonly #groups: GroupsApi;
  readonly #open = new Set<GroupCall<AskedCommand>>();

  constructor(groups: GroupsApi) {
    this.#groups = groups;
  }

  async submit<C extends AskedCommand>(command: C, caller: Caller): Promise<ReplyOf<C> | Failure> {
    const call = this.#groups.submit(command, { caller, timeoutMs: requestMsDefault });
    this.#open.add(call);
    const reply = await call.reply;
    this.#open.delete(call);
    return reply;
  }

  /** The connection went away. What it has asked for is done, and nobody is told. */
  close(): void {
    for (const call of this.#open) call.cancel();
    this.#open.clear();
  }
}
