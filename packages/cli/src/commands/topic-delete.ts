import type { Command } from "commander";
import { adminCommand, withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { printDone } from "../output/items.ts";

/** `sordini topic delete TOPIC...` */
export function topicDelete(context: Context): Command {
  return adminCommand("delete", {
    summary: "Delete topics and all of their records. This cannot be undone.",
    examples: ["sordini topic delete flights", "sordini topic delete old-1 old-2"],
  })
    .argument("<topics...>")
    .option("--yes", "Has no effect, because this command never asks for confirmation")
    .action(async (names: readonly string[], _: object, command: Command) => {
      await withAdmin(context, command, async (admin) => {
        const line = (name: string): string => `deleted topic ${name}`;
        await printDone(context, admin.deleteTopics(names), { names, line });
      });
    });
}
