import type { Command } from "commander";
import type { ConfigChange } from "@sordini/client";
import { collected, setting, wholeNumber } from "../arguments.ts";
import { adminCommand, withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { write } from "../output/byte-sink.ts";

interface Options {
  readonly partitions?: number;
  readonly config?: readonly (readonly [key: string, value: string])[];
  readonly resetConfig?: readonly string[];
  readonly dryRun?: boolean;
}

/** `sordini topic alter NAME` */
export function topicAlter(context: Context): Command {
  return adminCommand("alter", {
    summary: "Add partitions to a topic, or change its settings.",
    examples: [
      "sordini topic alter flights --partitions 6",
      "sordini topic alter flights --config retention.ms=86400000 --reset-config segment.bytes",
    ],
  })
    .argument("<name>")
    .option("--partitions <count>", "Increase the partition count to this total", wholeNumber(1))
    .option("--config <key=value>", "Change a setting; repeatable", collected(setting))
    .option(
      "--reset-config <key>",
      "Restore a setting's default; repeatable",
      collected((key) => key),
    )
    .option("--dry-run", "Validate the change without applying it")
    .action(async (name: string, options: Options, command: Command) => {
      const { partitions, dryRun = false } = options;
      const changes = configChanges(name, options);
      if (partitions === undefined && changes.length === 0) {
        command.error("error: nothing to change. Use --partitions, --config or --reset-config.");
      }
      await withAdmin(context, command, async (admin) => {
        const growth = partitions === undefined ? null : [{ name, count: partitions }];
        const check = { validateOnly: dryRun };
        if (changes.length > 0) {
          // Validate the count first, so that a failure does not leave the settings changed.
          if (growth !== null) await admin.createPartitions(growth, { validateOnly: true });
          await admin.alterConfigs(changes, check);
        }
        if (growth !== null) await admin.createPartitions(growth, check);
        await write(context.stdout, `${dryRun ? "would alter" : "altered"} topic ${name}\n`);
      });
    });
}

function configChanges(name: string, { config = [], resetConfig = [] }: Options): ConfigChange[] {
  const resource = { type: "topic", name } as const;
  return [
    ...config.map(([key, value]) => ({ resource, key, value })),
    ...resetConfig.map((key) => ({ resource, key, value: null })),
  ];
}
