import type { Command } from "commander";
import { wholeNumber } from "../arguments.ts";
import { adminCommand, withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { write } from "../output/byte-sink.ts";

/** `sordini cluster finalize [LEVEL]` */
export function clusterFinalize(context: Context): Command {
  return adminCommand("finalize", {
    summary:
      "End an upgrade: every node runs the new version, and the metadata may use what it has.\n" +
      "Refused, by name, while one does not. After that no node can go back to the version before.",
    examples: ["sordini cluster finalize", "sordini cluster finalize 1"],
  })
    .argument("[level]", "of metadata.version; default: the newest", wholeNumber(1))
    .action(async (level: number | undefined, _: object, command: Command) => {
      await withAdmin(context, command, async (admin) => {
        const finalized = await admin.finalizeMetadataVersion(level);
        await write(context.stdout, `metadata.version is ${finalized}\n`);
      });
    });
}
