import type { Command } from "commander";
import { adminCommand, withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { UserError } from "../errors.ts";
import { write } from "../output/byte-sink.ts";
import { printable } from "../output/printable.ts";
import { findQueue, queueTopicOption } from "../queue-name.ts";

const changes = {
  retry: {
    summary: "Run dead jobs again, with all their attempts.\nFor all of them, see `topic redrive`.",
    done: "retried",
    states: "dead",
    example: "dead:0:mailer.dlq:0:3",
  },
  promote: {
    summary: "Make scheduled or retrying jobs ready now.",
    done: "promoted",
    states: "scheduled or retrying",
    example: "remind-bob",
  },
  remove: {
    summary: "Remove jobs that are not active, so that they never run.",
    done: "removed",
    states: "ready, retrying, scheduled or dead",
    example: "0:17 0:18",
  },
} as const;

/** `sordini queue retry|promote|remove QUEUE IDS...` */
export function queueChangeJobs(context: Context, change: keyof typeof changes): Command {
  const { summary, done, states, example } = changes[change];
  const command = adminCommand(change, {
    summary,
    examples: [`sordini queue ${change} mailer ${example}`],
  });
  return command
    .argument("<queue>")
    .argument("<ids...>", "The ids that `queue jobs` shows, or that the jobs were added with")
    .addOption(queueTopicOption())
    .action(async (group: string, ids: string[], { topic }: { topic?: string }) => {
      await withAdmin(context, command, async (admin) => {
        const queue = await findQueue(admin, { group, topic });
        const errors = [];
        for (const id of ids) {
          const isDone = await admin[`${change}Job`](queue, id);
          if (isDone) await write(context.stdout, `${done} job ${printable(id)}\n`);
          else errors.push(new UserError(`queue ${group} has no ${states} job ${id}`));
        }
        if (errors.length > 0) throw new AggregateError(errors);
      });
    });
}
