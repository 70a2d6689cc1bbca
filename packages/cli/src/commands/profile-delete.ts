import type { Command } from "commander";
import { describedCommand } from "../command.ts";
import { ProfileStore } from "../connection/profiles.ts";
import type { Context } from "../context.ts";
import { write } from "../output/byte-sink.ts";

/** `sordini profile delete NAME` */
export function profileDelete(context: Context): Command {
  return describedCommand("delete", {
    summary: "Delete a profile and its saved password, but not the files that it names.",
    examples: ["sordini profile delete staging"],
  })
    .argument("<profile>", "The profile's name")
    .action(async (name: string) => {
      new ProfileStore(context).delete(name);
      await write(context.stdout, `deleted profile ${name}\n`);
    });
}
