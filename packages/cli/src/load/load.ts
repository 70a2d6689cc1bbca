// `sordini produce TOPIC FILE...` checks every record of every file, and only then sends them.
import type { ClientApi, OutgoingRecord, Producer } from "@sordini/client";
import type { CompressionCodec } from "@sordini/records";
import type { Context } from "../context.ts";
import { messageOf, UserError } from "../errors.ts";
import { barOf } from "../moves/progress.ts";
import { counted, inBytes, inTime } from "../output/amounts.ts";
import { ByteSink } from "../output/byte-sink.ts";
import { ProgressLine } from "../output/progress-line.ts";
import { lineParser } from "../records/line-formats.ts";
import { stopGraceMs } from "../records/produce-lines.ts";
import { recordEncoding } from "../serdes/encode.ts";
import { interruptible } from "../waiting/signals.ts";
import { Input } from "./input.ts";
import { lineSource } from "./line-source.ts";
import type { LoadOptions } from "./options.ts";
import { ChunkSender } from "./sender.ts";
import type { Source, SourceOptions } from "./source.ts";
import { Spool, temporaryFile } from "./spool.ts";
import { TopicRules } from "./topic-rules.ts";

export interface LoadRequest {
  readonly client: ClientApi;
  readonly producer: Producer;
  readonly topic: string;
  /** The path "-" means stdin. */
  readonly paths: readonly string[];
  readonly options: LoadOptions & {
    readonly compression: CompressionCodec;
    readonly verbose?: boolean;
  };
  /** Whether `-i` chose the format. */
  readonly isFormatChosen: boolean;
  /** What the summary says happened to the records, such as "acknowledged". */
  readonly outcome: string;
}

/** Loads the files. If sending stops early, it prints how to continue, and then throws. */
export async function load(context: Context, request: LoadRequest): Promise<void> {
  const { producer, options, outcome } = request;
  const startMs = performance.now();
  const quiet = options.verbose === true && context.stdout.isTTY === true;
  const progress = new ProgressLine(context.stderr, { quiet });
  const print = (line: string): void => {
    progress.clear();
    context.stderr.write(`${line}\n`);
  };
  const printAmounts = ({ sent, sentBytes }: ChunkSender): void => {
    const elapsed = inTime(performance.now() - startMs);
    print(`${counted(sent, "record")} ${outcome}, ${inBytes(sentBytes)}, ${elapsed}`);
  };
  await interruptible(context, async (stop) => {
    let sender: ChunkSender | null = null;
    try {
      await using file = await temporaryFile();
      const spool = new Spool(file);
      const checking = { ...request, context, progress, print, spool, stop };
      const { count, ends, isCompacted } = await check(checking);
      const output = options.verbose === true ? new ByteSink(context.stdout) : null;
      sender = new ChunkSender({ ...request, isCompacted, output, stop }, ends, options.resume);
      // An interrupted load finishes its chunk if it can, so that nothing is left in doubt.
      const giveUp = () => void producer.close({ timeoutMs: 0 });
      stop.addEventListener("abort", () => setTimeout(giveUp, stopGraceMs).unref());
      for await (const chunk of spool.chunks()) {
        await sender.send(chunk);
        const left = count - sender.stored;
        progress.update(() => `${barOf(left, count)} sending`);
      }
      printAmounts(sender);
    } catch (error) {
      if (sender !== null) printAmounts(sender);
      print(sender?.resumeAdvice ?? "nothing was sent");
      // Records after a failed one must not be sent, because they would overtake it.
      await producer.close({ timeoutMs: 0 });
      throw error;
    }
  });
}

interface Checking extends LoadRequest {
  readonly context: Context;
  readonly progress: ProgressLine;
  readonly print: (line: string) => void;
  readonly spool: Spool;
  readonly stop: AbortSignal;
}

/** Encodes and checks every record that is to be sent, and adds it to the spool. */
async function check(checking: Checking) {
  const { context, client, producer, topic, options, progress, print, spool, stop } = checking;
  const { keyField, resume, compression } = options;
  // An unknown topic fails before its schemas are looked up, and before a pipe is consumed.
  await producer.ready(topic, { signal: stop });
  const { encode, types } = await recordEncoding({ client, topic, options, signal: stop });
  await using files = new AsyncDisposableStack();
  const inputs: Input[] = [];
  let activity = "reading";
  for (const path of checking.paths) {
    const input = files.use(await Input.open(path, () => context.stdin, stop));
    const file = `file ${inputs.push(input)} of ${checking.paths.length}`;
    input.onProgress = (at) =>
      progress.update(() => `${barOf(input.sizeBytes - at, input.sizeBytes)} ${activity} ${file}`);
  }
  const source = await sourceOf({ ...checking, inputs, types });
  source.notes.forEach(print);
  const ends: number[] = [];
  for (const { partition, offset } of await client.admin().listOffsets([topic], "latest")) {
    ends[partition] = offset ?? 0;
  }
  const target = { topic, partitionCount: ends.length, compression, nowMs: context.now };
  const rules = await TopicRules.of(client, target);
  const skipped = resume?.count ?? 0;
  let count = 0;
  let keyless = 0;
  activity = "checking";
  for (const input of inputs) {
    await source.read(input, (plain, line) => {
      if (++count <= skipped) return;
      if (plain.key === null) keyless++;
      let record: OutgoingRecord;
      try {
        record = encode(plain);
        rules.check(record);
      } catch (error) {
        throw input.errorAt(line, messageOf(error));
      }
      spool.add(record);
    });
  }
  if (skipped > count) {
    throw new UserError(
      `--resume is after record ${skipped}, but the input has ${count}. Is it the same input?`,
    );
  }
  if (resume?.offsets) await rules.checkInSync(client);
  for (const warning of await rules.warnings(client)) print(`warning: ${warning}`);
  if (keyField !== undefined && keyless > 0) {
    const records = counted(keyless, "record");
    print(`warning: the key field is empty in ${records}, which will have no key`);
  }
  return { count, ends, isCompacted: rules.isCompacted };
}

async function sourceOf(source: Checking & SourceOptions): Promise<Source> {
  const { client, topic, options, isFormatChosen, stop } = source;
  if (options.input === "csv") return (await import("./csv-source.ts")).csvSource(source);
  if (options.input === "json") return (await import("./json-source.ts")).jsonSource(source);
  return lineSource(lineParser(options, { client, topic, signal: stop, isFormatChosen }), source);
}
