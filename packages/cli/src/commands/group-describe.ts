import type { Command } from "commander";
import type {
  Admin,
  GroupLag,
  GroupPartitionLag,
  MemberDescription,
  TopicPartition,
} from "@sordini/client";
import { watchableCommand, withAdmin } from "../command.ts";
import type { Context, Terminal } from "../context.ts";
import { isSdkError, oneLine, UserError } from "../errors.ts";
import { counted } from "../output/amounts.ts";
import { throwFailed } from "../output/items.ts";
import { inWholeSeconds } from "../output/lag.ts";
import { type OutputFormat, outputOption, printObject } from "../output/listing.ts";
import { lagColumns } from "../output/partition-columns.ts";
import { type Column, formatTable } from "../output/table.ts";

const stalledFromMs = 60_000;
const explainedPartitionsMax = 5;

/** `sordini group describe GROUP` */
export function groupDescribe(context: Context): Command {
  return watchableCommand("describe", {
    summary: "Show a consumer group's members, assignments and lag.",
    examples: ["sordini group describe billing", "sordini group describe billing --watch"],
  })
    .argument("<group>")
    .addOption(outputOption())
    .action(async (name: string, { output }: { output: OutputFormat }, command: Command) => {
      await withAdmin(context, command, async (admin) => {
        for (const group of await describeOrExplain(admin, name)) {
          const text = (): string => describe(group, context.stdout);
          await printObject(context, output, { object: group, text });
          throwFailed(group.partitions);
        }
      });
    });
}

async function describeOrExplain(admin: Admin, name: string): Promise<GroupLag[]> {
  try {
    return await admin.describeGroupLag([name]);
  } catch (error) {
    if (!isSdkError(error) || error.code !== "GROUP_ID_NOT_FOUND") throw error;
    // The hint is optional, so its failure must not hide the actual error.
    if ((await admin.describeQueue(name).catch(() => null)) === null) throw error;
    throw new UserError(`Group "${name}" is a share group. See \`sordini queue list\`.`);
  }
}

function describe(described: GroupLag, stdout: Terminal): string {
  const { group, state, type, assignor, members, partitions } = described;
  const isGroupStalled =
    partitions.some(isStalled) && partitions.every((each) => !each.lag || isStalled(each));
  const summary = [
    state,
    `type ${type}`,
    ...(assignor === null ? [] : [`assignor ${assignor}`]),
    counted(members.length, "member"),
    `lag ${totalLag(partitions)}`,
    ...(isGroupStalled ? ["Stalled"] : []),
    ...timesOf(partitions),
  ];
  return [
    `${oneLine(`group ${group}: ${summary.join(", ")}`)}\n`,
    ...(members.length === 0 ? [] : [formatTable(memberColumns(described), members, stdout)]),
    ...(partitions.length === 0 ? [] : [formatTable(lagColumns, partitions, stdout)]),
    ...explainDeleted(partitions),
    ...explainBlocked(partitions),
  ].join("\n");
}

/** Whether a member has had a record to handle for a minute, and has committed nothing. */
function isStalled({ memberId, lagMs, commitAgeMs }: GroupPartitionLag): boolean {
  return memberId !== null && Math.min(lagMs ?? 0, commitAgeMs ?? 0) >= stalledFromMs;
}

/** Returns the first offset that is left to read. The lag excludes deleted records. */
function firstRemaining({ offset, endOffset, lag }: GroupPartitionLag): number | null {
  return endOffset !== null && lag !== null ? endOffset - lag : offset;
}

/** Names the records between a committed offset and the start of the log. */
function explainDeleted(partitions: readonly GroupPartitionLag[]): string[] {
  const lines = partitions.flatMap((each) => {
    const { topic, partition, offset } = each;
    const start = firstRemaining(each);
    if (offset === null || start === null || start <= offset) return [];
    return (
      `${topic}-${partition}: the records from offset ${offset} to ${start - 1} are gone. ` +
      "They were deleted before the group had committed them.\n"
    );
  });
  if (lines.length <= explainedPartitionsMax) return lines;
  const others = counted(lines.length - explainedPartitionsMax, "more partition");
  return [...lines.slice(0, explainedPartitionsMax), `Records are also gone from ${others}.\n`];
}

/** Explains the blocked partitions with the oldest records, and counts the others. */
function explainBlocked(partitions: readonly GroupPartitionLag[]): string[] {
  const blocked = partitions
    .filter((each) => (each.waitingKeys ?? 0) > 0 || isStalled(each))
    .sort((a, b) => (b.lagMs ?? 0) - (a.lagMs ?? 0));
  const explained = blocked.slice(0, explainedPartitionsMax).map(explain);
  if (explained.length === blocked.length) return explained;
  const others = counted(blocked.length - explained.length, "more partition");
  return [...explained, `Use -o json for the details of ${others} with a stall or waiting keys.\n`];
}

/** Says why a committed offset does not move, with the command that shows its record. */
function explain(lag: GroupPartitionLag): string {
  const { topic, partition, frontier, waitingKeys = 0 } = lag;
  const state =
    waitingKeys === 0
      ? "is stalled"
      : `has ${counted(waitingKeys, "waiting key")}, and others have reached offset ${frontier}`;
  return (
    `${topic}-${partition} ${state}. To see its oldest unfinished record:\n` +
    `  sordini consume ${topic} -p ${partition} --from ${firstRemaining(lag)} -n 1 -o jsonl\n`
  );
}

function memberColumns({ state, partitions }: GroupLag): Column<MemberDescription>[] {
  const owned = Map.groupBy(partitions, ({ memberId }) => memberId);
  const target: Column<MemberDescription> = {
    title: "TARGET",
    value: ({ targetAssignment }) => assignmentText(targetAssignment),
  };
  return [
    { title: "MEMBER", value: ({ memberId }) => memberId },
    { title: "INSTANCE", value: ({ instanceId }) => instanceId },
    { title: "CLIENT", value: ({ clientId }) => clientId },
    { title: "HOST", value: ({ host }) => host },
    { title: "LAG", value: ({ memberId }) => totalLag(owned.get(memberId) ?? []), align: "right" },
    { title: "ASSIGNMENT", value: ({ assignment }) => assignmentText(assignment) },
    ...(state === "Reconciling" ? [target] : []),
  ];
}

/** Sums the lag. Appends "+" if a non-empty partition has an unknown lag, as in `12+`. */
function totalLag(partitions: readonly GroupPartitionLag[]): string {
  const total = partitions.reduce((sum, { lag }) => sum + (lag ?? 0), 0);
  const isPartial = partitions.some(({ lag, endOffset }) => lag === null && endOffset !== 0);
  return isPartial ? `${total}+` : `${total}`;
}

/** Describes the oldest unread record and the latest commit, as far as they are known. */
function timesOf(partitions: readonly GroupPartitionLag[]): string[] {
  const oldestMs = partitions.reduce((oldest, { lagMs }) => Math.max(oldest, lagMs ?? 0), 0);
  const commitAgeMs = partitions.reduce(
    (latest, each) => Math.min(latest, each.commitAgeMs ?? Infinity),
    Infinity,
  );
  return [
    ...(oldestMs === 0 ? [] : [`${inWholeSeconds(oldestMs)} behind`]),
    ...(commitAgeMs === Infinity ? [] : [`last commit ${inWholeSeconds(commitAgeMs)} ago`]),
  ];
}

/** Formats an assignment as `orders:0,2;refunds:1`. */
export function assignmentText(assignment: readonly TopicPartition[]): string {
  return [...Map.groupBy(assignment, ({ topic }) => topic)]
    .map(
      ([topic, partitions]) => `${topic}:${partitions.map(({ partition }) => partition).join(",")}`,
    )
    .join(";");
}
