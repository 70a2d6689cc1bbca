import { basename, resolve } from "node:path";
import type { Command } from "commander";
import type { LogDirectory, LogId, OffsetRange, RepairReport } from "@sordini/storage";
import { describedCommand } from "../command.ts";
import type { Context } from "../context.ts";
import { UserError } from "../errors.ts";
import { counted, inBytes } from "../output/amounts.ts";
import { write } from "../output/byte-sink.ts";

interface RepairOptions {
  readonly yes?: boolean;
}

const logsHelp =
  "folders in it, TOPICID-PARTITION, or ./TOPICID-PARTITION where it begins with - (default: " +
  "those known as damaged)";

/** Ranges of offsets that are listed one by one. */
const rangesShownMax = 20;

/** `sordini log repair DIRECTORY [LOG...]` */
export function logRepair(context: Context): Command {
  return describedCommand("repair", {
    summary:
      "Make a log of what can be read of a damaged one, when no other replica has it. The node " +
      "that the directory belongs to must not run. What is gone becomes a hole: no offset changes.",
    examples: [
      "sordini log repair /var/lib/sordini",
      "sordini log repair /var/lib/sordini 5b0fX1k2TzSzAbCdEfGhIj-0 --yes",
    ],
  })
    .argument("<directory>", "a log directory, as in log.dirs")
    .argument("[logs...]", logsHelp)
    .option("--yes", "do it; without, only say what would be kept and what is gone")
    .action(async (directory: string, logs: readonly string[], { yes }: RepairOptions) => {
      const opened = await openDirectory(resolve(directory));
      try {
        await repairAll(context, opened, { logs, isDone: yes === true });
      } finally {
        await opened.close();
      }
    });
}

async function openDirectory(directory: string): Promise<LogDirectory> {
  const { openLogsOffline } = await import("@sordini/server");
  const silent = (): void => undefined;
  const log = { debug: silent, info: silent, warn: silent, error: silent };
  const opened = await openLogsOffline(directory, log);
  if ("error" in opened) throw new UserError(opened.message);
  return opened;
}

async function repairAll(
  { stdout }: Context,
  directory: LogDirectory,
  { logs, isDone }: { readonly logs: readonly string[]; readonly isDone: boolean },
): Promise<void> {
  const { logDirectoryName, parseLogDirectoryName } = await import("@sordini/storage");
  const damaged = directory.corruptLogs();
  const named = logs.map((name) => {
    const id = parseLogDirectoryName(basename(name));
    if (id !== undefined) return id;
    throw new UserError(`"${name}" is no log: name a folder, TOPICID-PARTITION`);
  });
  const ids = named.length > 0 ? named : damaged.map(({ id }) => id);
  if (ids.length === 0) {
    await write(stdout, "No log is known as damaged; one that you name is looked through.\n");
    return;
  }
  for (const id of ids) {
    const name = logDirectoryName(id);
    const reason = damaged.find((each) => logDirectoryName(each.id) === name)?.reason;
    await write(stdout, `${name}: ${reason ?? "not known as damaged"}\n`);
    await write(stdout, await (isDone ? repaired(directory, id) : surveyed(directory, id)));
  }
  if (isDone) return;
  await write(
    stdout,
    "Nothing was changed. If another replica is in sync, start the node instead: it fetches " +
      "everything from there. Otherwise repeat this with --yes.\n",
  );
}

async function surveyed(directory: LogDirectory, id: LogId): Promise<string> {
  const report = await directory.previewRepair(id);
  if ("error" in report) throw new UserError(report.message);
  return wordsOf(report);
}

async function repaired(directory: LogDirectory, id: LogId): Promise<string> {
  const done = await directory.repair(id);
  if ("error" in done) throw new UserError(done.message);
  return `${wordsOf(done.report)}  repaired; the old files are in ${done.quarantinePath}\n`;
}

/** What is kept, and what is gone. */
export function wordsOf(report: RepairReport): string {
  const { logStart, endOffset, lostRanges: gone, keptBatches, keptBytes } = report;
  const batches = counted(keptBatches, "batch", "batches");
  const size = inBytes(keptBytes);
  const kept = `  kept: ${batches} (${size}), offsets ${logStart} to ${endOffset - 1}`;
  const count = gone.reduce((sum, { from, to }) => sum + to - from, 0);
  if (count === 0) return `${kept}\n  gone: nothing\n`;
  const ranges = gone.slice(0, rangesShownMax).map(rangeText).join(", ");
  const more =
    gone.length > rangesShownMax ? ` and ${gone.length - rangesShownMax} ranges more` : "";
  return `${kept}\n  gone: ${counted(count, "offset")}: ${ranges}${more}\n`;
}

function rangeText({ from, to }: OffsetRange): string {
  return to - from === 1 ? `${from}` : `${from}-${to - 1}`;
}
