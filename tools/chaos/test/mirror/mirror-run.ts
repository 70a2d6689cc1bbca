import { type ChildProcessWithoutNullStreams as Command, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { Client } from "@sordini/client";
import { type Cluster, startCluster } from "@sordini/testing";
import { Chance } from "@sordini/toolkit/chance";
import { untilWithRetries } from "@sordini/toolkit/until";
import { waitMsMax } from "../../src/restore/load.ts";
import { Applications, checkSame, partitions, readAll, topics } from "./applications.ts";

export interface MirrorRunOptions {
  /** The entry file of the CLI. */
  readonly cli: string;
  /** The seed for the victims and the durations of the faults. */
  readonly seed: number;
  /** How often a broker on each side is killed and paused, in each direction. */
  readonly rounds: number;
  /** Receives the faults, and the output of the commands. */
  readonly log: (line: string) => void;
}

type Side = "source" | "target";

/**
 * Moves producers and a group to a second cluster and back with `sordini mirror`, while brokers and
 * commands are killed and paused. Rejects if a consumer sees a difference between the clusters, or
 * if a record is not stored and handled exactly once.
 */
export async function runMirrorChaos(options: MirrorRunOptions): Promise<void> {
  const settings = {
    "default.replication.factor": "3",
    "min.insync.replicas": "2",
    "offsets.topic.num.partitions": "3",
    "transaction.state.log.num.partitions": "3",
  };
  await using source = await startCluster({ settings });
  await using target = await startCluster({ settings });
  await using run = new MirrorRun({ source, target }, options);
  await run.copy();
  await run.promote();
  await run.goBack();
}

class MirrorRun implements AsyncDisposable {
  readonly #clusters: Record<Side, Cluster>;
  readonly #source: Client;
  readonly #target: Client;
  readonly #options: MirrorRunOptions;
  readonly #chance: Chance;
  readonly #applications = new Applications();
  readonly #commands: Command[] = [];
  readonly #closing = new AbortController();
  #mirrors: Command[] = [];

  constructor(clusters: Record<Side, Cluster>, options: MirrorRunOptions) {
    this.#clusters = clusters;
    this.#source = new Client(clusters.source.clientOptions);
    this.#target = new Client(clusters.target.clientOptions);
    this.#options = options;
    this.#chance = new Chance(options.seed);
  }

  async copy(): Promise<void> {
    await this.#source.admin().createTopics(topics.map(({ name }) => ({ name, partitions })));
    this.#mirrors = [this.#start("run"), this.#start("run")];
    await this.#underLoad(this.#source, async () => {
      await this.#caughtUp();
      await during(
        () => this.#disturbBrokers(),
        (stop) => this.#disturbMirrors(stop),
      );
      await this.#caughtUp();
      // This leaves the last records and the group's last commit to `promote`.
      for (const mirror of this.#mirrors) mirror.kill("SIGSTOP");
      await this.#applications.progress();
    });
  }

  async promote(): Promise<void> {
    const resumed = sleep(this.#chance.between(0, 4000)).then(() =>
      this.#mirrors[0]?.kill("SIGCONT"),
    );
    await Promise.all([this.#repeat("promote", 1), this.#kill("target"), resumed]);
    const [original, copy] = await Promise.all([readAll(this.#source), readAll(this.#target)]);
    checkSame("The promoted records", copy, original);
    this.#applications.checkStored(copy.map(({ value }) => value));
  }

  async goBack(): Promise<void> {
    const applications = this.#applications;
    await this.#underLoad(this.#target, async () => {
      await applications.progress();
      this.#mirrors[1]?.kill("SIGCONT"); // This mirror has missed the promotion.
      await during(
        () => this.#disturbBrokers(),
        async (stop) => {
          while (!stop.aborted) await this.#repeat("back", 2, { mayBeUnfinished: true });
        },
      );
    });
    await this.#repeat("back", 2);
    const read = async (client: Client) =>
      (await readAll(client)).map((each) =>
        each.topic === "orders" ? each : { ...each, offset: null },
      );
    const [returned, original] = await Promise.all([read(this.#source), read(this.#target)]);
    checkSame("The returned records", returned, original);
    const values = returned.map(({ value }) => value).sort();
    applications.checkStored(values);
    const wait = { what: "the group has handled all records", maxMs: waitMsMax };
    await applications.consume(this.#source, () =>
      untilWithRetries(wait, async () => applications.handled.length >= values.length),
    );
    checkSame("The handled records", applications.handled.toSorted(), values);
    this.#options.log(`Both clusters have the same ${values.length} records`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort();
    for (const command of this.#commands) command.kill("SIGKILL");
    await Promise.all([this.#source, this.#target].map((client) => client.close({ timeoutMs: 0 })));
  }

  /** The group stops before the producers, so that it moves with offsets inside the logs. */
  #underLoad(client: Client, work: () => Promise<void>): Promise<void> {
    return during(
      () => this.#applications.consume(client, work).then(() => this.#applications.progress()),
      (stop) => this.#applications.produce(client, stop),
    );
  }

  /** Waits for the mirrors, since `promote` would otherwise hide that they are stuck. */
  async #caughtUp(): Promise<void> {
    const names = topics.map(({ name }) => name);
    const wanted = await this.#source.admin().listOffsets(names, "latest");
    await untilWithRetries(
      { what: "the mirrors catch up", maxMs: waitMsMax, pollMs: 100 },
      async () => {
        const ended = this.#commands.find(({ exitCode }) => exitCode !== null);
        if (ended !== undefined)
          throw new Error(`Mirror ${ended.pid} exited with ${ended.exitCode}`);
        const ends = await this.#target.admin().listOffsets(names, "latest");
        return wanted.every(({ offset }, index) => (ends[index]?.offset ?? 0) > (offset ?? 0));
      },
    );
  }

  async #disturbBrokers(): Promise<void> {
    for (let round = 0; round < this.#options.rounds; round++) {
      await Promise.all([this.#kill("source"), this.#pause("target")]);
      await this.#applications.progress();
      await Promise.all([this.#pause("source"), this.#kill("target")]);
      await this.#applications.progress();
    }
  }

  async #kill(side: Side): Promise<void> {
    const node = this.#chance.pick(this.#clusters[side].nodes);
    await sleep(this.#chance.between(0, 1500));
    this.#options.log(`Killing broker ${node.nodeId} of the ${side}`);
    await node.kill();
    this.#closing.signal.throwIfAborted();
    await node.start();
  }

  async #pause(side: Side): Promise<void> {
    const node = this.#chance.pick(this.#clusters[side].nodes);
    this.#options.log(`Pausing broker ${node.nodeId} of the ${side}`);
    node.signal("SIGSTOP");
    await sleep(this.#chance.between(200, Math.min(2000 * this.#options.rounds, 8000)));
    node.signal("SIGCONT");
  }

  async #disturbMirrors(stop: AbortSignal): Promise<void> {
    const chance = new Chance(this.#options.seed + 1);
    while (!stop.aborted) {
      const [older, newer] = this.#mirrors as [Command, Command];
      const next = this.#start("run");
      older.kill("SIGKILL");
      this.#mirrors = [newer, next];
      // On a busy machine, every mirror would otherwise be killed before it copies anything.
      await printed(next);
      newer.kill("SIGSTOP");
      await sleep(chance.between(100, 1000));
      newer.kill("SIGCONT");
      await sleep(chance.between(100, 1000));
    }
  }

  /** Runs `count` commands at once, kills them while they write, and then runs them again. */
  async #repeat(verb: "promote" | "back", count: number, { mayBeUnfinished = false } = {}) {
    const chance = new Chance(this.#options.seed + this.#commands.length);
    for (const isKilled of [true, false]) {
      const commands = Array.from({ length: count }, () => this.#start(verb));
      const closed = Promise.all(commands.map((each) => once(each, "close")));
      // Each is held once it prints its plan, because their writes would otherwise rarely overlap.
      await Promise.all(commands.map((each) => printed(each).then(() => each.kill("SIGSTOP"))));
      for (const each of commands) {
        each.kill("SIGCONT");
        if (isKilled) setTimeout(() => each.kill("SIGKILL"), chance.between(0, 250));
      }
      for (const [exitCode] of await closed) {
        if (exitCode === 0 || (exitCode === null && isKilled)) continue;
        if (exitCode === 3 && mayBeUnfinished) continue;
        throw new Error(`sordini mirror ${verb} exited with ${exitCode}`);
      }
    }
  }

  #start(verb: "run" | "promote" | "back"): Command {
    this.#closing.signal.throwIfAborted();
    const { cli, log } = this.#options;
    const { source, target } = this.#clusters;
    const sides = [verb === "back" ? "--to" : "--from", source.bootstrap, "-b", target.bootstrap];
    const args = [cli, "mirror", verb, ...sides, "--topics", "orders|payments"];
    if (verb !== "run") args.push("--yes");
    const timeout = verb === "run" ? 0 : waitMsMax;
    const child = spawn(process.execPath, args, { timeout, killSignal: "SIGKILL" });
    for (const input of [child.stdout, child.stderr]) {
      createInterface({ input }).on("line", (line) => log(`${verb} ${child.pid}: ${line}`));
    }
    child.on("close", (code, signal) => log(`${verb} ${child.pid} exited with ${code ?? signal}`));
    this.#commands.push(child);
    return child;
  }
}

/** Runs `background` until `work` has ended. Rejects as soon as either fails. */
async function during(work: () => Promise<void>, background: (stop: AbortSignal) => Promise<void>) {
  const stopping = new AbortController();
  await Promise.all([work().finally(() => stopping.abort()), background(stopping.signal)]);
}

/** Resolves once a new command has printed something, or has ended. */
function printed(command: Command): Promise<unknown> {
  return Promise.race([once(command.stdout, "data"), once(command, "close")]);
}
