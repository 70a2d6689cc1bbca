import type { Plan, Subtopology } from "../contracts/plan.ts";
import type { LocalStore, StateAccess, StorePartition } from "../contracts/store.ts";
import type { Checkpoint, DeadLetter, WriteLimits } from "../contracts/task.ts";
import { type RecordFailedError, StreamsError } from "../errors.ts";
import { deadLetterRecordOf } from "../task/dead-letters.ts";
import { KeyChecker } from "../task/key-checker.ts";
import { recordFailed } from "../task/record-failed.ts";
import { addCounts, noCounts } from "../task/results.ts";
import { copyOf } from "../task/stored-records.ts";
import { TimeAdvisor } from "../task/time/advisor.ts";
import { resolvePartitionCounts } from "../topology/partition-counts.ts";
import type { RecordCounts } from "../types/app.ts";
import type { TestDriverOptions } from "../types/driver.ts";
import { limitsOf } from "./limits.ts";
import { driverWallMs, MemoryTask } from "./memory-task.ts";
import { MemoryTopic } from "./memory-topic.ts";
import type { Scenario } from "./scenario.ts";

export interface MemoryAppOptions {
  /** Returns the partition count of a topic that is not a repartition topic. */
  readonly partitionCountOf: (topic: string) => number;
  readonly deadLetterTopic: string | null;
  readonly configs?: TestDriverOptions["configs"];
  readonly scenario: Scenario;
  /** Whether `settle` lets the partitions become idle. Default: true. */
  readonly idlePartitions?: boolean;
}

/** If one input causes this many task runs, the topology is assumed to loop forever. */
const taskRunsMax = 100_000;

/** All tasks of a plan, with their topics in memory. One task runs at a time. */
export class MemoryApp implements StateAccess {
  readonly topics = new Map<string, MemoryTopic>();
  readonly deadLetters: RecordFailedError[] = [];
  readonly #options: MemoryAppOptions;
  readonly #name: string;
  readonly #limits: WriteLimits;
  readonly #keyCheck = new KeyChecker();
  readonly #tasks: MemoryTask[] = [];
  /** The tasks that hold each store, by partition. */
  readonly #tasksByStore = new Map<string, readonly MemoryTask[]>();
  readonly #tasksByTopic = new Map<string, readonly MemoryTask[]>();
  readonly #advisor: TimeAdvisor | null;
  #counts = noCounts;

  constructor(plan: Plan, options: MemoryAppOptions) {
    const { partitionCountOf, deadLetterTopic } = options;
    this.#options = options;
    this.#name = plan.name;
    this.#limits = limitsOf(plan, deadLetterTopic, options.configs);
    this.#advisor = TimeAdvisor.of(plan.subtopologies);
    const partitionCounts = resolvePartitionCounts(plan, partitionCountOf);
    for (const subtopology of plan.subtopologies) {
      this.#addTasks(subtopology, partitionCounts.get(subtopology) as number);
    }
    for (const node of plan.subtopologies.flatMap(({ nodes }) => nodes)) {
      if (node.kind === "sink") this.#addTopic(node.topicName, partitionCountOf(node.topicName));
    }
    if (deadLetterTopic !== null) {
      this.#addTopic(deadLetterTopic, partitionCountOf(deadLetterTopic));
    }
  }

  get counts(): RecordCounts {
    return this.#counts;
  }

  /** Runs tasks until all records are processed and committed. An error closes all tasks. */
  async settle({ idlePartitions = this.#options.idlePartitions ?? true } = {}): Promise<void> {
    try {
      for (let runs = 0; runs < taskRunsMax; ) {
        if (!this.#tasks.some(this.#isReady)) this.#advise(idlePartitions, 0);
        const ready = this.#tasks.filter(this.#isReady);
        if (ready.length === 0) return;
        const task = ready[this.#options.scenario.chooseTask?.(ready.length) ?? 0] as MemoryTask;
        if ((await task.run()) === "drained") runs++;
      }
      throw new StreamsError(
        "INVALID_TOPOLOGY",
        `The topology was still writing to its own source topics after ${taskRunsMax} runs. ` +
          "Filter the records that it writes back, so that the cycle ends.",
      );
    } catch (error) {
      for (const task of this.#tasks) task.close();
      throw error;
    }
  }

  /** Lets all partitions become idle, and then lets time run on. */
  async advanceTime(byMs: number): Promise<void> {
    await this.settle({ idlePartitions: true });
    this.#advise(true, byMs);
    await this.settle({ idlePartitions: true });
  }

  async restart(): Promise<void> {
    for (const task of this.#tasks) await task.restart();
  }

  partitionCountOf(store: string): number {
    return (this.#tasksByStore.get(store) as MemoryTask[]).length;
  }

  readonly get: StateAccess["get"] = async (target, key) => this.#storeAt(target)?.get(key);

  readonly scan: StateAccess["scan"] = async (target, range) =>
    this.#storeAt(target)?.scan(range) ?? [];

  /** A "latest" join waits until the updates of its table have passed their `keyBy`. */
  readonly #isReady = ({ hasWork, awaitedTopics }: MemoryTask): boolean =>
    hasWork &&
    awaitedTopics
      .flatMap((topic) => this.#tasksByTopic.get(topic) ?? [])
      .every(({ progress }) => progress.every(({ offset, endOffset }) => offset >= endOffset));

  #advise(idlePartitions: boolean, runOnMs: number): void {
    const advised = this.#advisor?.advise(
      this.#tasks.flatMap(({ progress }) => progress),
      {
        monotonicMs: 0,
        wallMs: driverWallMs(),
        idlePartitionMs: idlePartitions ? 0 : Infinity,
        runOnMs: () => runOnMs,
      },
    );
    for (const { topic, partition, advice } of advised ?? []) {
      this.#tasksByTopic.get(topic)?.[partition]?.advise(topic, advice);
    }
  }

  #storeAt({ store, partition }: StorePartition): LocalStore | undefined {
    return this.#tasksByStore.get(store)?.[partition]?.storeNamed(store);
  }

  #addTasks(subtopology: Subtopology, partitionCount: number): void {
    for (const { topicName } of subtopology.sources) this.#addTopic(topicName, partitionCount);
    const createAt = (partition: number) =>
      new MemoryTask({
        subtopology,
        partition,
        partitionCount,
        hasDeadLetterTopic: this.#options.deadLetterTopic !== null,
        limits: this.#limits,
        keyCheck: this.#keyCheck,
        scenario: this.#options.scenario,
        partitionCountOf: (topic) => this.#topic(topic).partitionCount,
        logOf: (topic) => this.#topic(topic).partitionAt(partition),
        publish: (checkpoint) => this.#publish(checkpoint, partition),
      });
    const tasks = Array.from({ length: partitionCount }, (_, partition) => createAt(partition));
    this.#tasks.push(...tasks);
    for (const { topicName } of subtopology.sources) this.#tasksByTopic.set(topicName, tasks);
    for (const { name } of subtopology.stores) this.#tasksByStore.set(name, tasks);
  }

  #addTopic(name: string, partitionCount: number): void {
    if (!this.topics.has(name)) this.topics.set(name, new MemoryTopic(name, partitionCount));
  }

  #topic(name: string): MemoryTopic {
    return this.topics.get(name) as MemoryTopic;
  }

  #publish({ outputs, watermarks, deadLetters, counts }: Checkpoint, partition: number): void {
    for (const { sink, record } of outputs) {
      this.#topic(sink.topicName).append({ ...record, timestampMs: record.timestampMs ?? 0 });
    }
    for (const { topic, record } of watermarks) {
      this.#topic(topic).append({ ...record, timestampMs: 0 });
    }
    for (const letter of deadLetters) this.#addDeadLetter(letter, partition);
    this.#counts = addCounts(this.#counts, counts);
  }

  #addDeadLetter(letter: DeadLetter, partition: number): void {
    const topic = this.#topic(this.#options.deadLetterTopic as string);
    const limit = this.#limits.of(topic.name);
    const record = deadLetterRecordOf(letter, { group: this.#name, partition, limit });
    const headers = record.headers.map(([name, value]) => [name, copyOf(value)] as const);
    const timestampMs = letter.origin.kind === "record" ? letter.origin.record.timestampMs : 0;
    topic.append({ ...record, headers, timestampMs });
    this.deadLetters.push(recordFailed(letter, partition));
  }
}
