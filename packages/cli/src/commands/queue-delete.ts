import type { Command } from "commander";
import { collected } from "../arguments.ts";
import { adminCommand, withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { printDone } from "../output/items.ts";

/** `sordini queue delete QUEUE` */
export function queueDelete(context: Context): Command {
  return adminCommand("delete", {
    summary:
      "Delete a queue's progress. Stop its workers first.\n" +
      "The topics keep their records, so a worker that starts later may run all jobs again.",
    examples: ["sordini queue delete mailer", "sordini queue delete mailer --topic old-emails"],
  })
    .argument("<queue>")
    .option(
      "--topic <topic>",
      "Delete only the progress in this topic; repeatable",
      collected((name) => name),
    )
    .action(async (queue: string, { topic: topics }: { topic?: string[] }, command: Command) => {
      await withAdmin(context, command, async (admin) => {
        // DeleteGroups would also delete a consumer group with this name.
        await admin.describeQueue(queue);
        if (topics === undefined) {
          const line = (): string => `deleted queue ${queue}`;
          return printDone(context, admin.deleteGroups([queue]), { names: [queue], line });
        }
        const line = (topic: string): string => `removed topic ${topic} from queue ${queue}`;
        return printDone(context, admin.deleteQueueOffsets(queue, topics), { names: topics, line });
      });
    });
}
