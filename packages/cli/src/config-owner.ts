import { type Command, Option } from "commander";
import type { ConfigChange, ConfigResource } from "@sordini/client";
import { wholeNumber } from "./arguments.ts";
import { withAdmin } from "./command.ts";
import type { Context } from "./context.ts";
import { write } from "./output/byte-sink.ts";

// Whose settings a `sordini config` command is about.

export interface OwnerOptions {
  readonly topic?: string;
  readonly group?: string;
  readonly broker?: number;
}

export function withOwner(command: Command): Command {
  const broker = new Option("--broker <id>", "of one broker").argParser(wholeNumber(0));
  return command
    .option("--topic <name>", "of one topic (default: of all brokers)")
    .addOption(new Option("--group <id>", "of one consumer group").conflicts("topic"))
    .addOption(broker.conflicts(["topic", "group"]));
}

/** Returns the resource that `--topic`, `--group` or `--broker` selects, or else the cluster. */
export function ownerOf({ topic, group, broker }: OwnerOptions): ConfigResource {
  if (topic !== undefined) return { type: "topic", name: topic };
  if (group !== undefined) return { type: "group", name: group };
  return broker === undefined
    ? { type: "cluster", name: "" }
    : { type: "broker", name: `${broker}` };
}

export function ownerText({ type, name }: ConfigResource): string {
  return type === "cluster" ? "all brokers" : `${type} ${name}`;
}

/** Changes settings of one owner, all or none of them, and says so. */
export async function alterConfigs(
  { context, command }: { readonly context: Context; readonly command: Command },
  changes: readonly Omit<ConfigChange, "resource">[],
): Promise<void> {
  const options = command.opts<OwnerOptions & { readonly dryRun?: boolean }>();
  const { dryRun: validateOnly = false } = options;
  const resource = ownerOf(options);
  await withAdmin(context, command, async (admin) => {
    const asked = changes.map((change) => ({ resource, ...change }));
    await admin.alterConfigs(asked, { validateOnly });
    const keys = changes.map(({ key }) => key).join(", ");
    const what = `${keys} of ${ownerText(resource)}`;
    await write(context.stdout, `${validateOnly ? "would change" : "changed"} ${what}\n`);
  });
}
