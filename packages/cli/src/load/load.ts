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
import { type LoadOptions, resumeArgument } from "./options.ts";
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
  const run = new Load(context, request);
  try {
    await interruptible(context, (stop) => run.checkAndSend(stop));
  } catch (error) {
    run.report({ isComplete: false });
    // Records after a failed one must not be sent, because they would overtake it.
    await request.producer.close({ timeoutMs: 0 });
    throw error;
  }
  run.report({ isComplete: true });
}

interface Reading {
  readonly source: Source;
  readonly encode: (record: OutgoingRecord) => OutgoingRecord;
  readonly spool: Spool;
}

class Load {
  readonly #context: Context;
  readonly #request: LoadRequest;
  readonly #progress: ProgressLine;
  readonly #startMs = performance.now();
  readonly #inputs: Input[] = [];
  /** It is null until the files have been checked. */
  #sender: ChunkSender | null = null;

  constructor(context: Context, request: LoadRequest) {
    this.#context = context;
    this.#request = request;
    const quiet = request.options.verbose === true && context.stdout.isTTY === true;
    this.#progress = new ProgressLine(context.stderr, { quiet });
  }

  async checkAndSend(stop: AbortSignal): Promise<void> {
    const { client, producer, topic, paths, options } = this.#request;
    // An unknown topic fails before its schemas are looked up, and before a pipe is consumed.
    await producer.ready(topic, { signal: stop });
    const { encode, types } = await recordEncoding({ client, topic, options, signal: stop });
    await using files = new AsyncDisposableStack();
    for (const path of paths) {
      this.#inputs.push(files.use(await Input.open(path, () => this.#context.stdin, stop)));
    }
    const spool = new Spool(files.use(await temporaryFile()));
    this.#showReading("reading");
    const source = await this.#sourceOf(types, stop);
    const ends: number[] = [];
    for (const { partition, offset } of await client.admin().listOffsets([topic], "latest")) {
      ends[partition] = offset ?? 0;
    }
    const { compression } = options;
    const target = { topic, partitionCount: ends.length, compression, nowMs: this.#context.now };
    const rules = await TopicRules.of(client, target);
    const count = await this.#check({ source, encode, spool }, rules);
    const output = options.verbose === true ? new ByteSink(this.#context.stdout) : null;
    const sending = { client, producer, topic, isCompacted: rules.isCompacted, output, stop };
    const sender = new ChunkSender(sending, ends, options.resume);
    this.#sender = sender;
    // An interrupted load finishes its chunk if it can, so that nothing is left in doubt.
    const giveUp = () => void producer.close({ timeoutMs: 0 });
    stop.addEventListener("abort", () => setTimeout(giveUp, stopGraceMs).unref());
    for await (const chunk of spool.chunks()) {
      await sender.send(chunk);
      this.#progress.update(() => `${barOf(count - sender.resumePoint.count, count)} sending`);
    }
  }

  report({ isComplete }: { readonly isComplete: boolean }): void {
    this.#progress.clear();
    const { stderr } = this.#context;
    if (this.#sender === null) {
      stderr.write("nothing was sent\n");
      return;
    }
    const { sent, sentBytes, resumePoint } = this.#sender;
    const amounts = `${counted(sent, "record")} ${this.#request.outcome}, ${inBytes(sentBytes)}`;
    stderr.write(`${amounts}, ${inTime(performance.now() - this.#startMs)}\n`);
    if (isComplete) return;
    const more = resumePoint.offsets === null ? "" : "more records may be stored; ";
    const advice = "to continue without repeats, run the same command with";
    stderr.write(`${more}${advice} --resume ${resumeArgument(resumePoint)}\n`);
  }

  async #sourceOf(types: SourceOptions["types"], signal: AbortSignal): Promise<Source> {
    const { client, options, isFormatChosen } = this.#request;
    const source = { inputs: this.#inputs, options, isFormatChosen, types };
    if (options.input === "csv") return (await import("./csv-source.ts")).csvSource(source);
    if (options.input === "json") return (await import("./json-source.ts")).jsonSource(source);
    return lineSource(lineParser(options, { client, signal, isFormatChosen }));
  }

  /** Encodes and checks every record that is to be sent. Returns the number of all records. */
  async #check({ source, encode, spool }: Reading, rules: TopicRules): Promise<number> {
    const { client, options } = this.#request;
    const { keyField, resume } = options;
    this.#print(source.notes);
    let count = 0;
    let keyless = 0;
    this.#showReading("checking");
    for (const input of this.#inputs) {
      await source.read(input, (plain, line) => {
        if (++count <= (resume?.count ?? 0)) return;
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
    if (resume !== undefined && resume.count > count) {
      throw new UserError(
        `--resume is after record ${resume.count}, but the input has ${count}. ` +
          `Is it the same input?`,
      );
    }
    const warnings = await rules.warnings(client);
    if (keyField !== undefined && keyless > 0) {
      warnings.push(
        `the key field is empty in ${counted(keyless, "record")}, which will have no key`,
      );
    }
    this.#print(warnings.map((warning) => `warning: ${warning}`));
    return count;
  }

  #print(lines: readonly string[]): void {
    this.#progress.clear();
    for (const line of lines) this.#context.stderr.write(`${line}\n`);
  }

  #showReading(activity: string): void {
    const totalBytes = this.#inputs.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
    let leftBytes = totalBytes;
    for (const input of this.#inputs) {
      const atStart = leftBytes;
      input.onProgress = (position) =>
        this.#progress.update(() => `${barOf(atStart - position, totalBytes)} ${activity}`);
      leftBytes -= input.sizeBytes;
    }
  }
}
