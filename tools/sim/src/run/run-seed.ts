import { assert, type Millis, type NodeId } from "@sordini/base";
import {
  partitionOf,
  type PartitionRef,
  partitionsOf,
  type PartitionState,
  topicByName,
  topicsOf,
} from "@sordini/metadata";
import { LogDamagedError } from "@sordini/storage";
import { Chance } from "../chance.ts";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import { RaftChecker } from "../checkers/raft/raft-checker.ts";
import { ReplicationChecker } from "../checkers/replication/replication-checker.ts";
import { checkLogsAgree, whyNotAtRest } from "../checkers/convergence.ts";
import { checkProducerState } from "../checkers/producer-state.ts";
import { TurnChecker } from "../checkers/tick-checker.ts";
import { judge } from "../checkers/log-history.ts";
import { isCrowded, rackOf } from "../cluster/shape.ts";
import { SimCluster } from "../cluster/sim-cluster.ts";
import { faults } from "../faults/index.ts";
import { Nemesis } from "../faults/nemesis.ts";
import { readThrough } from "../faults/bit-rot.ts";
import { ClusterClient, type PartitionName } from "../workload/cluster-client.ts";
import { ExpiringProducers, expiringTopic } from "../workload/expiring-producers.ts";
import { GroupLoads } from "../workload/groups/group-load.ts";
import { IdempotentProducer } from "../workload/idempotent-producer.ts";
import { KafkaLoad } from "../workload/kafka/kafka-load.ts";
import { KeyedLoad, keyedTopic } from "../workload/keyed-load.ts";
import { LoadProducer } from "../workload/load-producer.ts";
import { LoadReader } from "../workload/load-reader.ts";
import { readFromReplacedLeaders } from "../workload/quorum-reads.ts";
import { raiseProducerBound } from "../workload/producer-bound.ts";
import { RecordDeletions } from "../workload/record-deletions.ts";
import { Recorder } from "../workload/recorder.ts";
import { RecurringLoad } from "../workload/recurring-load.ts";
import { SdkLoad } from "../workload/sdk-load.ts";
import { Stragglers } from "../workload/stragglers.ts";
import { Topics } from "../workload/topics.ts";
import { withoutRealWorld } from "../world/forbidden.ts";
import { World } from "../world/world.ts";
import { Excuses } from "./exemptions.ts";
import { notInSync } from "./not-in-sync.ts";
import { watchOverload } from "./overload.ts";
import { drawScenario, type Scenario } from "./scenario.ts";
import { type FoundViolation, violationOf } from "./violation.ts";

export interface RunOptions {
  /** Ends the run after so many events, without a verdict on what was not reached. */
  readonly steps?: number;
  readonly trace?: (line: string) => void;
}

export interface SeedResult {
  readonly seed: number;
  /** Of everything that happened: equal for equal runs. */
  readonly hash: string;
  readonly violation: FoundViolation | null;
  readonly simulatedMs: Millis;
  readonly events: number;
  /** Faults by name, facts that the nodes logged, operations. */
  readonly counts: Readonly<Record<string, number>>;
}

/** Runs what the seed stands for. */
export function runSeed(seed: number, options: RunOptions = {}): Promise<SeedResult> {
  return runScenario(drawScenario(seed), options);
}

/** Runs a scenario to its end or to the first violation. Never throws for what a run finds. */
export async function runScenario(
  scenario: Scenario,
  options: RunOptions = {},
): Promise<SeedResult> {
  return withoutRealWorld(() => new Run(scenario, options).go());
}

// In virtual time, without faults.
const startsInTime = { invariant: "L1", msMax: 30_000 };
const isLedInTime = { invariant: "L1", msMax: 60_000 };
const isInSyncInTime = { invariant: "L3", msMax: 60_000 };
const areVotersSettled = { invariant: "L9", msMax: 30_000 };
const restMsMax = 30_000;
const groupsSettle = { invariant: "L5", msMax: 30_000 };
const producersExpire = { invariant: "I30", msMax: 30_000 };
const endsInTime = { invariant: "L4", msMax: 60_000 };

/** Partitions of a crowded cluster that somebody writes to and reads. */
const usedInCrowd = 5;
/**
 * For so many of them a broker may do something in one turn: where one of three is gone each other
 * one leads half, and all leaders hear of it at once.
 */
const touchedInCrowdMax = 600;

class Run {
  readonly #scenario: Scenario;
  readonly #world: World;
  readonly #cluster: SimCluster;
  readonly #replication = new ReplicationChecker();
  readonly #recorder: Recorder;
  readonly #topics: Topics;
  readonly #nemesis: Nemesis;
  readonly #excuses: Excuses;
  readonly #producers: LoadProducer[];
  readonly #readers: LoadReader[];
  readonly #idempotent: IdempotentProducer[];
  readonly #expiring: ExpiringProducers[];
  readonly #sdks: SdkLoad[];
  /** Null: no topic comes again while it is used. */
  readonly #recurring: RecurringLoad | null;
  readonly #deleters: RecordDeletions[];
  readonly #stragglers: Stragglers[];
  readonly #kafka: KafkaLoad[];
  readonly #groups: GroupLoads;
  /** On a compacted topic, if there is one. */
  readonly #keyed: KeyedLoad[];
  /** Partitions that a final reader had to leave out. */
  readonly #unread = new Set<string>();
  /** The load has ended, for good. */
  #isLoadStopped = false;

  constructor(scenario: Scenario, { steps = Infinity, trace }: RunOptions) {
    this.#scenario = scenario;
    const { shape, seed } = scenario;
    const afterEvent = (): void => {
      this.#cluster.afterEvent();
      if (this.#world.events >= steps) this.#world.fail(new StepsAreOver());
    };
    this.#world = new World({ seed, trace, afterEvent });
    this.#cluster = new SimCluster({
      world: this.#world,
      shape,
      checkers: (view) => [
        new RaftChecker(view),
        isCrowded(shape) ? this.#newTurnChecker() : this.#replication,
      ],
      trace: trace !== undefined,
    });
    this.#recorder = new Recorder(this.#world);
    this.#topics = new Topics(this.#cluster);
    readFromReplacedLeaders(this.#cluster);
    this.#nemesis = new Nemesis(this.#cluster, this.#topics);
    this.#excuses = new Excuses(this.#cluster, this.#nemesis);
    const partitions = () => this.#used(this.#topics.partitions());
    const load = { recorder: this.#recorder, partitions };
    this.#producers = Array.from({ length: shape.producers }, () => {
      const client = new ClusterClient(this.#cluster);
      const { thinkMs, recordsPerBatchMax } = shape;
      return new LoadProducer({ ...load, client, thinkMs, recordsPerBatchMax });
    });
    this.#idempotent = Array.from({ length: shape.idempotent }, () => {
      const client = new ClusterClient(this.#cluster);
      const { thinkMs, recordsPerBatchMax } = shape;
      return new IdempotentProducer({ ...load, client, thinkMs, recordsPerBatchMax });
    });
    this.#expiring = shape.expiresProducers ? [new ExpiringProducers(this.#cluster)] : [];
    this.#readers = Array.from({ length: shape.readers }, (_, i) => {
      const client = new ClusterClient(this.#cluster);
      const rack = rackOf(shape, i);
      return new LoadReader({ ...load, client, name: `reader ${i}`, rack });
    });
    this.#sdks = Array.from({ length: shape.sdks }, (_, i) => {
      const { thinkMs } = shape;
      return new SdkLoad({ ...load, cluster: this.#cluster, name: `sdk ${i}`, thinkMs });
    });
    this.#groups = new GroupLoads(this.#cluster, {
      isLost: this.#excuses.isUnavailable,
      logStartOf: (ref) => this.#replication.logStartOf(ref),
    });
    const { thinkMs } = shape;
    this.#recurring = shape.recurs
      ? new RecurringLoad({ ...load, cluster: this.#cluster, thinkMs })
      : null;
    this.#deleters = Array.from({ length: shape.deleters }, () => {
      const client = new ClusterClient(this.#cluster);
      return new RecordDeletions({ ...load, client, replication: this.#replication });
    });
    const hasKeyed = shape.cleanerBackoffMs > 0;
    this.#keyed = hasKeyed ? [new KeyedLoad({ cluster: this.#cluster, thinkMs })] : [];
    const mayRot = this.#mayRot;
    this.#stragglers = shape.straggles ? [new Stragglers(this.#cluster, { mayRot })] : [];
    this.#kafka = shape.kafkaRounds > 0 ? [new KafkaLoad(this.#cluster, this.#recorder)] : [];
  }

  #newTurnChecker(): TurnChecker {
    const touchedBy = (id: NodeId) => {
      const touched = this.#cluster.node(id).touchedLogs?.take() ?? 0;
      return this.#isLoadStopped ? 0 : touched; // from then on it is we who read every log
    };
    return new TurnChecker({ touchedBy, touchedMax: touchedInCrowdMax });
  }

  get #load(): readonly { start(): void; stop(): void }[] {
    const clients = [...this.#readers, ...this.#sdks, ...this.#deleters, this.#groups];
    return [
      ...this.#producers,
      ...this.#idempotent,
      ...this.#expiring,
      ...clients,
      ...this.#keyed,
      ...this.#stragglers,
      ...this.#kafka,
    ];
  }

  async go(): Promise<SeedResult> {
    const violation = await this.#findViolation();
    if (violation !== null) {
      this.#world.note(`VIOLATION ${violation.invariant}: ${violation.text}`);
    }
    this.#cluster.counts.add("records acknowledged", this.#recorder.acknowledged);
    this.#cluster.counts.add("records read", this.#recorder.read);
    return {
      seed: this.#scenario.seed,
      hash: this.#world.hash.digest,
      violation,
      simulatedMs: this.#world.nowMs,
      events: this.#world.events,
      counts: this.#cluster.counts.toObject(),
    };
  }

  /** A rejected promise that nobody waits for would have ended a real process: it ends the run. */
  async #findViolation(): Promise<FoundViolation | null> {
    const failed = (error: unknown): void => this.#world.fail(error);
    process.on("unhandledRejection", failed);
    try {
      await this.#start();
      await this.#trouble();
      await this.#heal();
      this.#judge();
      return null;
    } catch (error) {
      return error instanceof StepsAreOver ? null : violationOf(error);
    } finally {
      process.off("unhandledRejection", failed);
    }
  }

  /** The first start of a cluster needs every node: voters learn each other's directories. */
  async #start(): Promise<void> {
    this.#cluster.startFirst();
    void this.#topics.createLasting();
    const hasBegun = () => this.#topics.partitions().length > 0;
    await this.#until(startsInTime, hasBegun, () => "the cluster did not start");
    this.#cluster.startSpares();
    for (const each of this.#load) each.start();
    this.#recurring?.start();
    void raiseProducerBound(this.#cluster, this.#scenario.faultsMs);
    // Groups that have to form under faults rarely do, and then have nothing to lose.
    if (this.#scenario.shape.groups === 0) return;
    const formMs = new Chance(this.#world.stream("forming")).pick([0, 1_500, 1_500, 1_500]);
    await this.#world.run(this.#world.nowMs + formMs, () => this.#groups.left === undefined);
  }

  /** Faults, with the invariants of safety checked after each event. */
  async #trouble(): Promise<void> {
    const { actions, faultsMs } = this.#scenario;
    for (const { atMs, fault: name, dice } of actions) {
      const fault = faults.find((each) => each.name === name);
      assert(fault !== undefined, `there is no fault ${name}`);
      this.#world.after(atMs, `fault: ${name}`, () => {
        const what = fault.inject(this.#nemesis, new Chance(dice));
        if (what === null) return;
        this.#cluster.counts.add(`fault: ${name}`);
        this.#world.note(`FAULT ${name}: ${what}`);
      });
    }
    await this.#world.run(this.#world.nowMs + faultsMs);
  }

  /** The end of faults: everything that was promised must come about now, in bounded time. */
  async #heal(): Promise<void> {
    this.#world.note("HEAL");
    this.#nemesis.end();
    await this.#converge();
    const isSettled = () => this.#cluster.voters.isCertain;
    await this.#until(areVotersSettled, isSettled, () => "controllers differ on who may vote");
    this.#recurring?.calm();
    const isUsed = () => this.#recurring?.isDone !== false;
    await this.#until(endsInTime, isUsed, () => this.#recurring?.left ?? "");
    await this.#settleGroups();
    const chance = new Chance(this.#world.stream("retirement"));
    const retired = chance.isHit(0.5) ? this.#nemesis.retireSome(chance) : [];
    this.#world.note(`RETIRED ${retired.map(({ nodeId }) => `n${nodeId}`).join(" ")}`);
    await this.#converge();
    this.#stopLoad();
    const isAnswered = () =>
      this.#recorder.pending === 0 && this.#keyed.every(({ pending }) => pending === 0);
    await this.#until(endsInTime, isAnswered, () => `${this.#recorder.pending} operations hang`);
    await this.#converge();
    // To compare all logs, again and again until they rest, would take longer than all the rest.
    if (isCrowded(this.#scenario.shape)) return this.#readAll();
    await this.#findRot();
    await this.#converge();
    await this.#settle();
    for (const keyed of this.#keyed) await this.#judgeKeys(keyed);
    await this.#readAll();
    for (const { checker } of this.#expiring) {
      const left = () =>
        checker.brokersWithProducers().filter((id) => !this.#excuses.isKeptOut(id));
      const describe = () => `idle producers did not expire on brokers ${left().join(", ")}`;
      await this.#until(producersExpire, () => left().length === 0, describe);
    }
  }

  async #judgeKeys(keyed: KeyedLoad): Promise<void> {
    const state = topicByName(this.#cluster.image, keyedTopic)?.partitions.get(0);
    if (state === undefined || this.#excuses.isUnavailable(state)) return;
    await this.#ends(keyed.judge(), () => `${keyedTopic} cannot be read`);
  }

  /** Nobody may have read what rotted: now it is found, and mended. */
  async #findRot(): Promise<void> {
    const reading = Promise.all(this.#cluster.nodes().map(readThrough));
    await this.#ends(reading, () => "logs cannot be read through");
  }

  /** Everything agrees: logs, histories of epochs, images. */
  async #settle(): Promise<void> {
    const why = () => whyNotAtRest(this.#cluster, this.#excuses); // L2, L3, L8, L9
    await this.#world.run(this.#world.nowMs + restMsMax, () => why() === null);
    const left = why();
    if (left !== null) throw new InvariantViolation(left.invariant, left.text);
    let outcome: "agree" | "rot" | null = null;
    const compared = checkLogsAgree(this.#cluster);
    void Promise.all([compared, checkProducerState(this.#cluster, this.#scenario.shape)]).then(
      () => (outcome = "agree"),
      (error: unknown) => {
        if (error instanceof LogDamagedError && this.#mayRot) outcome = "rot";
        else this.#world.fail(error);
      },
    );
    await this.#until(
      endsInTime,
      () => outcome !== null,
      () => "logs cannot be compared",
    );
    if (outcome !== "rot") return;
    // What was in memory is read from its disk for the first time now (seed 14189).
    await this.#converge();
    await this.#settle();
  }

  get #mayRot(): boolean {
    return this.#scenario.actions.some(({ fault }) => fault.endsWith("rot"));
  }

  async #converge(): Promise<void> {
    const isLed = () => this.#cluster.active !== undefined;
    await this.#until(isLedInTime, isLed, () => "no controller leads");
    const parts = { cluster: this.#cluster, nemesis: this.#nemesis, excuses: this.#excuses };
    const isOverloaded = watchOverload(this.#cluster, isInSyncInTime);
    const isInSync = () => {
      const left = notInSync(parts);
      if (!this.#isLoadStopped && isOverloaded(left?.waitsForDisk === true)) this.#stopLoad();
      return left === null;
    };
    await this.#until(isInSyncInTime, isInSync, () => notInSync(parts)?.text ?? "");
  }

  async #settleGroups(): Promise<void> {
    this.#groups.calm();
    const isOverloaded = watchOverload(this.#cluster, groupsSettle);
    const waitsForDisk = (state: PartitionState) =>
      state.isr.some((id) => this.#excuses.waitsForDisk(state, id));
    const isWhole = () => {
      if (!this.#isLoadStopped && isOverloaded(this.#groups.partitions.some(waitsForDisk))) {
        for (const each of this.#load) if (each !== this.#groups) each.stop();
      }
      return this.#isLoadStopped || this.#groups.left === undefined;
    };
    await this.#until(groupsSettle, isWhole, () => this.#groups.left ?? "");
  }

  #stopLoad(): void {
    this.#isLoadStopped = true;
    for (const each of this.#load) each.stop();
  }

  /** Readers that come anew read everything there is. */
  async #readAll(): Promise<void> {
    for (const [i, name] of ["final 0", "final 1"].entries()) {
      const { partitions } = this.#topics;
      const client = new ClusterClient(this.#cluster);
      const rack = rackOf(this.#scenario.shape, i);
      const reader = new LoadReader({ recorder: this.#recorder, partitions, client, name, rack });
      const left = new Set(this.#allPartitions());
      const readAll = async (): Promise<void> => {
        for (const each of left) {
          let isAtEnd: boolean | null = null;
          while (isAtEnd !== true && this.#isReadable(each)) {
            isAtEnd = await reader.poll(each);
            await client.process.sleep(5);
          }
          if (isAtEnd !== true) this.#unread.add(`${each.topic}-${each.partition}`);
          left.delete(each);
        }
      };
      void readAll();
      const isDone = () => left.size === 0;
      await this.#until(
        endsInTime,
        isDone,
        () => `${name} cannot read ${JSON.stringify([...left])}`,
      );
      this.#recorder.readToEnd(name);
    }
  }

  /** Also those of which the administrators were not told. */
  #allPartitions(): readonly PartitionName[] {
    // What brokers write for themselves is no record of the load, and a compacted topic has gaps.
    const topics = topicsOf(this.#cluster.image).filter(
      ({ internal, name }) => !internal && name !== keyedTopic && name !== expiringTopic,
    );
    const all = topics.flatMap((topic) =>
      partitionsOf(topic).map(({ partition }) => ({ topic: topic.name, partition })),
    );
    return this.#used(all);
  }

  /** In a crowd nearly all partitions have nothing to do. */
  #used(partitions: readonly PartitionName[]): readonly PartitionName[] {
    return isCrowded(this.#scenario.shape) ? partitions.slice(0, usedInCrowd) : partitions;
  }

  #isReadable({ topic, partition }: PartitionName): boolean {
    const { image } = this.#cluster;
    const state = topicByName(image, topic)?.partitions.get(partition);
    return state !== undefined && !this.#excuses.isUnavailable(state);
  }

  /**
   * What became of a topic that was deleted, or lost with a disk, is nobody's business, nor is what
   * a reader could not read for a while because of a lost one.
   */
  #judge(): void {
    for (const [number, ref] of this.#recorder.partitions.entries()) {
      const offset = this.#replication.logStartOf(ref);
      if (offset > 0) this.#recorder.hasExpired(number, offset);
    }
    const judged = this.#recorder.partitions.map((ref) => this.#isJudged(ref));
    const events = this.#recorder.events.filter(
      (event) => !("partition" in event) || judged[event.partition] === true,
    );
    const { violations } = judge(events);
    const [first] = violations;
    if (first !== undefined) throw new InvariantViolation(first.checker, first.text);
    this.#topics.history.judge();
    this.#groups.judge();
  }

  #isJudged(ref: PartitionRef): boolean {
    const { image } = this.#cluster;
    const state = partitionOf(image, ref);
    const name = `${image.topics.get(ref.topicId)?.name}-${ref.partition}`;
    return state !== undefined && !this.#excuses.isUnavailable(state) && !this.#unread.has(name);
  }

  async #ends(work: Promise<unknown>, otherwise: () => string): Promise<void> {
    let isDone = false;
    void work.then(() => (isDone = true));
    await this.#until(endsInTime, () => isDone, otherwise);
  }

  /** Runs until it is so; a violation of that promise when it does not come about in time. */
  async #until(
    { invariant, msMax }: { readonly invariant: string; readonly msMax: Millis },
    isSo: () => boolean,
    otherwise: () => string,
  ): Promise<void> {
    if (isSo() || (await this.#world.run(this.#world.nowMs + msMax, isSo))) return;
    throw new InvariantViolation(invariant, `${otherwise()} within ${msMax} ms`);
  }
}

/** The run was asked to end here. */
class StepsAreOver extends Error {
  override readonly name = "StepsAreOver";
}
