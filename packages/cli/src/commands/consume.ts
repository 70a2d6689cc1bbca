import { type Command, InvalidArgumentError, Option } from "commander";
import type { ConsumedBatch, Consumer, StartPosition } from "@sordini/client";
import { collected, duration, keySeparator, startPosition, wholeNumber } from "../arguments.ts";
import { clusterCommand, connect } from "../command.ts";
import { findRange, type Range, type RangeOptions, rangeStart } from "../consume-range.ts";
import type { Context } from "../context.ts";
import { counted, inBytes } from "../output/amounts.ts";
import { ByteSink } from "../output/byte-sink.ts";
import { ProgressLine } from "../output/progress-line.ts";
import {
  compileFormat,
  jsonLine,
  keyedLine,
  type RecordWriter,
  terminalLine,
  tokensHelp,
  valueLine,
} from "../output/record-format.ts";
import { waitingUntil } from "../output/waiting.ts";
import { interruptible } from "../signals.ts";

interface Options extends RangeOptions {
  readonly group?: string;
  readonly count?: number;
  readonly exitAtEnd?: boolean;
  readonly timeout?: number;
  readonly key?: string;
  readonly format?: RecordWriter;
  readonly output: "text" | "jsonl";
}

const examples = [
  "sordini consume flights --from start --exit-at-end",
  "sordini consume flights -g delays",
  "sordini consume flights --from -5 -k :",
  "sordini consume flights trains --from @-2h --until @-1h -f '%t %p %o %k %v\\n'",
  "sordini consume flights --from end -o jsonl | jq .value",
  "sordini consume flights -p 0 --from 1000 -n 10",
];

/** `sordini consume TOPIC...` */
export function consume(context: Context): Command {
  const summary = "Print the records of topics, and go on as new ones arrive.";
  const command = clusterCommand("consume", { summary, examples });
  const places =
    "start, end, an offset, -N for the last N of each partition, " +
    "or @TIME: ISO 8601, seconds or ms since 1970, -1h";
  return command
    .argument("<topics...>")
    .addOption(
      new Option("--from <place>", places)
        .argParser(rangeStart(context.now))
        .default("earliest" satisfies StartPosition, "start"),
    )
    .addOption(groupOption())
    .option("--until <place>", "end before this offset or @TIME", pastPosition(context))
    .option("-p, --partition <number>", "only this partition; repeatable", collected(partition))
    .option("-n, --count <number>", "end after this many records", wholeNumber(1))
    .option("--exit-at-end", "end where the partitions ended when reading began")
    .option("--timeout <time>", "give up when a partition cannot be read for this long", duration)
    .option(
      "-k, --key <separator>",
      "print the key and this before the value (default on a terminal: a tab)",
      keySeparator,
    )
    .option("-f, --format <format>", `text of a record: ${tokensHelp}`, compileFormat)
    .addOption(outputOrPlace(context, command))
    .action(async (topics: readonly string[], options: Options) => {
      const write = writerOf(context, command);
      if (
        options.group !== undefined &&
        typeof options.from === "object" &&
        "last" in options.from
      ) {
        command.error("error: the last N records cannot be read in a group: leave out -g");
      }
      await using client = await connect(context, command, { timeoutMs: options.timeout });
      const range = await findRange(client.admin(), topics, options);
      const givenUp = new AbortController();
      const timeoutMs = options.timeout ?? Number.POSITIVE_INFINITY;
      await using consumer = client.consumer({
        group: options.group,
        from: range.from,
        stopAtEnd: options.exitAtEnd === true || options.until !== undefined,
        onWaiting: waitingUntil(context, { timeoutMs, givenUp }),
      });
      await interruptible(context, (interrupted) => {
        const stop = AbortSignal.any([interrupted, givenUp.signal]);
        return printRecords(context, { consumer, range, write, options, stop });
      });
    });
}

const partition = wholeNumber(0);

function groupOption(): Option {
  const help =
    "share the partitions in this consumer group, and commit what is printed; " +
    "--from counts only where the group has committed nothing";
  return new Option("-g, --group <id>", help).conflicts(["partition", "until"]);
}

function pastPosition({ now }: Context) {
  return (text: string): StartPosition => {
    const position = startPosition(now)(text);
    const isTime = typeof position === "object" && "timestampMs" in position;
    if (!isTime || position.timestampMs <= now()) return position;
    throw new InvalidArgumentError("Expected a time that has passed.");
  };
}

/** `-o` is the output in all our commands, and the offset in kcat and rpk: `-o -5` works too. */
function outputOrPlace({ now }: Context, command: Command): Option {
  const help = "text, or jsonl: an object a line; a number is taken as --from, as kcat does";
  return new Option("-o, --output <format>", help).default("text").argParser((text, previous) => {
    if (text === "text" || text === "jsonl") return text;
    if (!/^-?\d+$/.test(text)) {
      throw new InvalidArgumentError("Expected text or jsonl; --from says where to begin.");
    }
    command.setOptionValueWithSource("from", rangeStart(now)(text), "cli");
    return previous;
  });
}

function writerOf({ stdout }: Context, command: Command): RecordWriter {
  const { output, format, key } = command.opts<Options>();
  const choices = [
    { flag: "-o jsonl", write: output === "jsonl" ? jsonLine : undefined },
    { flag: "-f", write: format },
    { flag: "-k", write: key === undefined ? undefined : keyedLine(key) },
  ];
  const [first, second] = choices.filter(({ write }) => write !== undefined);
  if (second !== undefined) {
    command.error(`error: option '${first?.flag}' cannot be used with option '${second.flag}'`);
  }
  return first?.write ?? (stdout.isTTY === true ? terminalLine : valueLine);
}

interface Printing {
  readonly consumer: Consumer;
  readonly range: Range;
  readonly write: RecordWriter;
  readonly options: Options;
  readonly stop: AbortSignal;
}

async function printRecords(
  { stdout, stderr }: Context,
  { consumer, range, write, options, stop }: Printing,
): Promise<void> {
  const sink = new ByteSink(stdout);
  const countMax = options.count ?? Number.POSITIVE_INFINITY;
  // Records on the same terminal show the progress well enough.
  const progress = new ProgressLine(stderr, { quiet: stdout.isTTY === true });
  let count = 0;
  let sizeBytes = 0;
  try {
    for await (const batch of consumer.batches(range.sources, { signal: stop })) {
      const limit = range.limitOf(batch);
      const written = await writeBatch(batch, { sink, write, limit, countMax: countMax - count });
      const place = { topic: batch.topic, partition: batch.partition };
      count += written.count;
      sizeBytes += batch.sizeBytes;
      progress.update(() => `${counted(count, "record")}, ${inBytes(sizeBytes)}`);
      if (count >= countMax) {
        // A batch at which a loop ends is not committed by itself, nor is all of it printed.
        const offset = written.nextOffset;
        if (options.group !== undefined) await consumer.commit([{ ...place, offset }]);
        break;
      }
      if (batch.nextOffset < limit) continue;
      // The iteration ends when every partition is at its end.
      await consumer.seek({ ...place, to: "latest" });
    }
  } finally {
    progress.clear();
  }
}

interface BatchWriting {
  readonly sink: ByteSink;
  readonly write: RecordWriter;
  /** The first offset that is not written. */
  readonly limit: number;
  readonly countMax: number;
}

/** Resolves to how much was written, once the reader of the output has taken it. */
async function writeBatch(
  batch: ConsumedBatch,
  { sink, write, limit, countMax }: BatchWriting,
): Promise<{ readonly count: number; readonly nextOffset: number }> {
  let count = 0;
  let nextOffset = batch.firstOffset;
  for (const record of batch) {
    if (record.offset >= limit) break;
    write(record, sink);
    count++;
    nextOffset = record.offset + 1;
    if (sink.isFull) await sink.flush();
    if (count >= countMax) break;
  }
  await sink.flush();
  return { count, nextOffset };
}
