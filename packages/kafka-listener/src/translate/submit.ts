import type { Failure } from "@sordini/base";
import { admitCommand, type BrokerApi, type Caller, type CommandLimits } from "@sordini/broker";
import type { Command, ReplyTo } from "@sordini/metadata";
import { requestMsDefault, requestMsMax } from "../limits.ts";

export interface Asking {
  readonly broker: Pick<BrokerApi, "submit">;
  readonly caller: Caller;
  readonly commands: CommandLimits;
}

/**
 * Hands a command to the active controller, wherever that is: every broker takes what an
 * administrator asks. THROTTLING_QUOTA_EXCEEDED: this connection has too much under way.
 */
export function submit<C extends Command>(
  { broker, caller, commands }: Asking,
  command: C,
  timeoutMs: number = requestMsDefault,
): Promise<ReplyTo<C> | Failure> {
  const asked = { caller: caller.address, timeoutMs: timeLimit(timeoutMs) };
  return admitCommand<ReplyTo<C> | Failure>(commands, { ...asked, command }, (leftMs) =>
    broker.submit(command, { caller, timeoutMs: leftMs }),
  );
}

/** What a client gives the request; some say 0 and mean that they do not care. */
export function timeLimit(timeoutMs: number): number {
  return timeoutMs <= 0 ? requestMsDefault : Math.min(timeoutMs, requestMsMax);
}
