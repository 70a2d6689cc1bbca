import { type Command, InvalidArgumentError, Option } from "commander";
import type { ConsumedBatch, Consumer, StartPosition } from "@sordini/client";
import {
  collected,
  duration,
  keySeparator,
  oneOf,
  startPosition,
  suggesting,
  wholeNumber,
} from "../arguments/parsers.ts";
import { clusterCommand, connect } from "../command.ts";
import { findRange, type Range, type RangeOptions, rangeStart } from "../records/consume-range.ts";
import { readsEveryCopy } from "@sordini/model";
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
import { decodeModes, RecordDecoder } from "../serdes/decode.ts";
import { interruptible } from "../waiting/signals.ts";

interface Options extends RangeOptions {
  readonly group?: string;
  readonly rack?: string;
  readonly count?: number;
  readonly exitAtEnd?: boolean;
  readonly timeout?: number;
  readonly keySeparator?: string;
  readonly format?: RecordWriter;
  readonly decode: (typeof decodeModes)[number];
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
  const summary = "Print the records of one or more topics, and wait for new ones.";
  const command = clusterCommand("consume", { summary, examples });
  const fromHelp =
    "Where to start: start, end, an offset, -N for the last N offsets of each partition, " +
    "or @TIME (ISO 8601, Unix seconds or milliseconds, or relative such as -1h)";
  return command
    .argument("<topics...>")
    .addOption(
      new Option("--from <position>", fromHelp)
        .argParser(rangeStart(context.now))
        .default("earliest" satisfies StartPosition, "start"),
    )
    .addOption(groupOption())
    .addOption(isolationOption())
    .option("--rack <id>", "Read from replicas in this rack, if the brokers allow it")
    .option("--until <position>", "Stop before this offset or @TIME", pastPosition(context))
    .option("-p, --partition <number>", "Read only this partition; repeatable", partitions)
    .option("-n, --count <number>", "Exit after this many records", wholeNumber(1))
    .option("--exit-at-end", "Exit after the records that existed when the command started")
    .option("--timeout <time>", "Fail if a partition is unreadable for this long", duration)
    .option(
      "-k, --key-separator <text>",
      "Print the key and this separator before the value (default on a terminal: a tab)",
      keySeparator,
    )
    .option("-f, --format <format>", `Format each record with: ${tokensHelp}`, compileFormat)
    .addOption(outputOrOffsetOption(context, command))
    .addOption(decodeOption())
    .action(async (topics: readonly string[], options: Options) => {
      const write = writerOf(context, command);
      if (
        options.group !== undefined &&
        typeof options.from === "object" &&
        "last" in options.from
      ) {
        command.error("error: --from -N cannot be used with --group");
      }
      const givenUp = new AbortController();
      const timeoutMs = options.timeout ?? Number.POSITIVE_INFINITY;
      const report = waitingUntil(context, { timeoutMs, givenUp });
      await using client = await connect(context, command, { timeoutMs: options.timeout, report });
      const range = await findRange(client.admin(), topics, options);
      await using consumer = client.consumer({
        ...readsEveryCopy,
        group: options.group,
        from: range.from,
        isolation: options.isolation,
        ...(options.rack !== undefined && { rack: options.rack }),
        stopAtEnd: options.exitAtEnd === true || options.until !== undefined,
      });
      await interruptible(context, (interrupted) => {
        const stop = AbortSignal.any([interrupted, givenUp.signal]);
        const { decode: mode } = options;
        const decoding = { client, stderr: context.stderr, signal: stop };
        const decoder = mode === "never" ? null : new RecordDecoder({ ...decoding, mode });
        return printRecords(context, { consumer, range, decoder, write, options, stop });
      });
    });
}

const partitions = collected(wholeNumber(0));

function groupOption(): Option {
  const help =
    "Join this consumer group and commit the printed records; " +
    "--from then applies only to partitions without a committed offset";
  return new Option("-g, --group <id>", help).conflicts(["partition", "until"]);
}

function decodeOption(): Option {
  const help =
    "Print keys and values that have a schema id as JSON: auto or never; " +
    "with key, value or both, fail if that part cannot be decoded";
  return new Option("--decode <mode>", help).argParser(oneOf(decodeModes)).default("auto");
}

/** Accepts Kafka's names too, such as `read_committed`. */
function isolationOption(): Option {
  const help =
    "Which records of transactions to print: committed, or uncommitted to include " +
    "open and aborted transactions";
  const levels = ["committed", "uncommitted"];
  const parse = (text: string) => `read_${oneOf(levels)(text.replace(/^read[_-]/i, ""))}`;
  return new Option("--isolation <level>", help)
    .argParser(suggesting(levels, parse))
    .default("read_committed", "committed");
}

function pastPosition({ now }: Context) {
  return (text: string): StartPosition => {
    const position = startPosition(now)(text);
    const isTime = typeof position === "object" && "timestampMs" in position;
    if (!isTime || position.timestampMs <= now()) return position;
    throw new InvalidArgumentError("Expected a time in the past.");
  };
}

/** `-o` means the output format here but the offset in kcat and rpk, so `-o -5` also works. */
function outputOrOffsetOption({ now }: Context, command: Command): Option {
  const help = "Print text or jsonl (one object per line); a number means --from, as in kcat";
  const parse = (text: string, previous: string): string => {
    if (text === "text" || text === "jsonl") return text;
    if (!/^-?\d+$/.test(text)) {
      throw new InvalidArgumentError("Expected text or jsonl. Use --from for a start position.");
    }
    command.setOptionValueWithSource("from", rangeStart(now)(text), "cli");
    return previous;
  };
  return new Option("-o, --output <format>", help)
    .default("text")
    .argParser(suggesting(["text", "jsonl"], parse));
}

function writerOf({ stdout }: Context, command: Command): RecordWriter {
  const { output, format, keySeparator: separator } = command.opts<Options>();
  const choices = [
    { flag: "-o jsonl", write: output === "jsonl" ? jsonLine : undefined },
    { flag: "-f", write: format },
    { flag: "-k", write: separator === undefined ? undefined : keyedLine(separator) },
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
  readonly decoder: RecordDecoder | null;
  readonly write: RecordWriter;
  readonly options: Options;
  readonly stop: AbortSignal;
}

async function printRecords(
  { stdout, stderr }: Context,
  { consumer, range, decoder, write, options, stop }: Printing,
): Promise<void> {
  const sink = new ByteSink(stdout);
  const countMax = options.count ?? Number.POSITIVE_INFINITY;
  // If records go to the terminal, they already show the progress.
  const progress = new ProgressLine(stderr, { quiet: stdout.isTTY === true });
  let count = 0;
  let sizeBytes = 0;
  try {
    for await (const batch of consumer.batches(range.sources, { signal: stop })) {
      const limit = range.limitOf(batch);
      const writing = { sink, decoder, write, limit, countMax: countMax - count };
      const written = await writeBatch(batch, writing);
      const topicPartition = { topic: batch.topic, partition: batch.partition };
      count += written.count;
      sizeBytes += batch.sizeBytes;
      progress.update(() => `${counted(count, "record")}, ${inBytes(sizeBytes)}`);
      if (count >= countMax) {
        // Commit explicitly: the last batch may be partly printed, and `break` does not commit it.
        const offset = written.nextOffset;
        if (options.group !== undefined) await consumer.commit([{ ...topicPartition, offset }]);
        break;
      }
      if (batch.nextOffset < limit) continue;
      // Skip the rest of this partition. The iteration ends once all partitions are at their end.
      await consumer.seek({ ...topicPartition, to: "latest" });
    }
  } finally {
    progress.clear();
  }
}

interface BatchWriting {
  readonly sink: ByteSink;
  readonly decoder: RecordDecoder | null;
  readonly write: RecordWriter;
  /** The offset at which to stop, exclusive. */
  readonly limit: number;
  readonly countMax: number;
}

/** Writes the batch's records, and resolves once stdout has accepted them. */
async function writeBatch(
  batch: ConsumedBatch,
  { sink, decoder, write, limit, countMax }: BatchWriting,
): Promise<{ readonly count: number; readonly nextOffset: number }> {
  let count = 0;
  let nextOffset = batch.firstOffset;
  try {
    for (const record of batch) {
      if (record.offset >= limit) break;
      const decoded = decoder?.decode(record) ?? record;
      write(decoded instanceof Promise ? await decoded : decoded, sink);
      count++;
      nextOffset = record.offset + 1;
      if (sink.isFull) await sink.flush();
      if (count >= countMax) break;
    }
  } finally {
    await sink.flush(); // The records before one that cannot be decoded are still printed.
  }
  return { count, nextOffset };
}
