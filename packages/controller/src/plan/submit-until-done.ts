import { isFailure } from "@sordini/base";
import type { Command, CommandReply, Redirect, ReplyTo } from "@sordini/metadata";

/**
 * Resubmits a command until its reply has no `remaining` work, or until it fails. A batch of
 * records is limited in size, so fencing a broker with many partitions takes several batches (B23).
 */
export async function submitUntilDone<C extends Command>(
  submit: (command: Command) => Promise<CommandReply | Redirect>,
  command: C,
): Promise<ReplyTo<C> | Redirect> {
  for (;;) {
    const reply = await submit(command);
    if (isFailure(reply)) return reply;
    const remaining = "remaining" in reply ? reply.remaining : 0;
    if (remaining === 0) return reply as ReplyTo<C>;
  }
}
