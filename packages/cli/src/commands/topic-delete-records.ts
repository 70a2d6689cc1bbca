import type { Command } from "commander";
import type { Admin, StartPosition, TopicPartition } from "@sordini/client";
import { collected, startPosition, wholeNumber } from "../arguments.ts";
import { adminCommand, withAdmin } from "../command.ts";
import type { Context } from "../context.ts";
import { UserError } from "../errors.ts";
import { write } from "../output/byte-sink.ts";
import { throwFailed } from "../output/items.ts";

interface Options {
  readonly before: StartPosition;
  readonly partition?: readonly number[];
  readonly dryRun?: boolean;
}

interface Cut extends TopicPartition {
  readonly start: number;
  readonly beforeOffset: number;
}

/** `sordini topic delete-records NAME --before POSITION` */
export function topicDeleteRecords(context: Context): Command {
  return adminCommand("delete-records", {
    summary: "Delete the oldest records of a topic, on every replica. There is no way back.",
    examples: [
      "sordini topic delete-records flights --before end --dry-run",
      "sordini topic delete-records flights --before @-7d",
      "sordini topic delete-records flights --partition 0 --before 1200",
    ],
  })
    .argument("<name>")
    .requiredOption(
      "--before <position>",
      "the first to keep: end, @TIME, or an offset of one --partition",
      startPosition(context.now),
    )
    .option(
      "--partition <number>",
      "only this partition; repeatable (default: all)",
      collected(wholeNumber(0)),
    )
    .option("--dry-run", "say what would be deleted, delete nothing")
    .action(async (topic: string, options: Options, command: Command) => {
      const { before, partition: partitions, dryRun = false } = options;
      if (typeof before === "number" && partitions?.length !== 1) {
        command.error("error: an offset belongs to one partition: give one --partition with it");
      }
      await withAdmin(context, command, async (admin) => {
        const sources = partitions?.map((partition) => ({ topic, partition })) ?? [topic];
        const cuts = await findCuts(admin, sources, before);
        if (!dryRun) return deleteAll(context, admin, cuts);
        for (const cut of cuts) await write(context.stdout, `${told(cut, "would delete")}\n`);
      });
    });
}

/** Where each partition starts, and is to start. */
async function findCuts(
  admin: Admin,
  sources: readonly (string | TopicPartition)[],
  before: StartPosition,
): Promise<Cut[]> {
  const [starts, ends] = await Promise.all([
    admin.listOffsets(sources, "earliest"),
    admin.listOffsets(sources, "latest"),
  ]);
  const found = typeof before === "number" ? [] : await admin.listOffsets(sources, before);
  return starts.map(({ topic, partition, offset }, index) => {
    const end = ends[index]?.offset ?? 0;
    const asked = typeof before === "number" ? before : (found[index]?.offset ?? end);
    if (asked > end) throw new UserError(`${topic}-${partition} ends at ${end}, before ${asked}`);
    return { topic, partition, start: offset ?? 0, beforeOffset: asked };
  });
}

/** What was deleted is told, even if something else could not be. */
async function deleteAll({ stdout }: Context, admin: Admin, cuts: readonly Cut[]): Promise<void> {
  const deletions = cuts.map(({ topic, partition, beforeOffset }) => {
    return { topic, partition, beforeOffset };
  });
  const results = await admin.deleteRecords(deletions);
  for (const [index, cut] of cuts.entries()) {
    if (results[index]?.error === null) await write(stdout, `${told(cut, "deleted")}\n`);
  }
  throwFailed(results);
}

function told({ topic, partition, start, beforeOffset }: Cut, verb: string): string {
  const name = `${topic}-${partition}`;
  if (beforeOffset <= start) return `${name}: nothing to delete, it starts at ${start}`;
  return `${name}: ${verb} offsets ${start} to ${beforeOffset - 1}`;
}
