import { type Command, Option } from "commander";
import { collected, setting } from "../arguments.ts";
import { adminCommand } from "../command.ts";
import { alterConfigs, withOwner } from "../config-owner.ts";
import type { Context } from "../context.ts";

/** `sordini config set KEY=VALUE...` */
export function configSet(context: Context): Command {
  const subtract = new Option("--subtract", "take the values from a list instead");
  return withOwner(
    adminCommand("set", {
      summary: "Change settings without a restart: of all brokers, one broker, a topic or a group.",
      examples: [
        "sordini config set log.retention.ms=86400000",
        "sordini config set --topic flights retention.ms=-1 max.message.bytes=2000000",
        "sordini config set --group billing consumer.session.timeout.ms=60000",
        "sordini config set --broker 2 auto.create.topics.enable=false",
      ],
    }),
  )
    .argument("<key=value...>", "settings by name", collected(setting))
    .option("--append", "add the values to a list instead")
    .addOption(subtract.conflicts("append"))
    .option("--dry-run", "check everything, change nothing")
    .action(
      async (
        pairs: readonly (readonly [key: string, value: string])[],
        { append = false, subtract: isLess = false }: { append?: boolean; subtract?: boolean },
        command: Command,
      ) => {
        const items = append ? "append" : isLess ? "subtract" : null;
        const edit = items === null ? {} : ({ items } as const);
        await alterConfigs(
          { context, command },
          pairs.map(([key, value]) => ({ key, value, ...edit })),
        );
      },
    );
}
