import type { Command } from "commander";
import type { SordiniError } from "@sordini/client";
import { collected, setting, wholeNumber } from "../arguments.ts";
import { adminCommand, withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { write } from "../output/byte-sink.ts";
import { counted } from "../output/amounts.ts";

interface Options {
  readonly partitions?: number;
  readonly replicationFactor?: number;
  readonly config?: readonly (readonly [key: string, value: string])[];
  readonly ifNotExists?: boolean;
  readonly dryRun?: boolean;
}

/** `sordini topic create NAME` */
export function topicCreate(context: Context): Command {
  return adminCommand("create", {
    summary: "Create a topic.",
    examples: [
      "sordini topic create flights --partitions 3 --replication-factor 3",
      "sordini topic create audit --config retention.ms=-1 --config min.insync.replicas=2",
    ],
  })
    .argument("<name>", "The topic name, made of letters, digits, '.', '_' and '-'")
    .option(
      "--partitions <count>",
      "The number of partitions (default: the brokers' num.partitions)",
      wholeNumber(1),
    )
    .option(
      "--replication-factor <count>",
      "Replicas per partition (default: the brokers' default.replication.factor)",
      wholeNumber(1, 32_767),
    )
    .option("--config <key=value>", "Set a topic setting; repeatable", collected(setting))
    .option("--if-not-exists", "Succeed without changes if the topic already exists")
    .option("--dry-run", "Validate the request without creating the topic")
    .action(async (name: string, options: Options, command: Command) => {
      await withAdmin(context, command, async (admin) => {
        const { partitions, replicationFactor, config = [], dryRun = false } = options;
        const topic = {
          name,
          ...(partitions === undefined ? {} : { partitions }),
          ...(replicationFactor === undefined ? {} : { replicationFactor }),
          config: Object.fromEntries(config),
        };
        const creating = admin.createTopics([topic], { validateOnly: dryRun });
        const created = await creating.catch(async (error: unknown) => {
          const exists = (error as SordiniError).code === "TOPIC_ALREADY_EXISTS";
          if (!exists || options.ifNotExists !== true) throw error;
          await write(context.stdout, `topic ${name} already exists\n`);
          return [];
        });
        for (const each of created) {
          const parts = counted(each.partitions, "partition");
          const what = `${parts}, replication factor ${each.replicationFactor}`;
          const verb = dryRun ? "would create" : "created";
          await write(context.stdout, `${verb} topic ${each.name}: ${what}\n`);
        }
      });
    });
}
