import { isFailure } from "@sordini/base";
import { expect, test } from "vitest";
import { type Command, type CommandOrigin, describeChange, plan } from "../src/index.ts";
import { renderScript } from "./script.ts";
import { World } from "./world.ts";

/** A world that collects the events of the commands that it runs. */
class WatchedWorld extends World {
  origin: CommandOrigin = {};
  #lines: string[] = [];

  override submit(command: Command): string {
    const { image: before, origin } = this;
    const planned = plan(before, command, this.context);
    if (isFailure(planned)) throw new Error(planned.message);
    const { records, reply, image: after } = planned;
    const events = describeChange({ command, reply, origin, records, before, after });
    this.#lines.push(...events.map(({ type, message }) => `${type}: ${message}`));
    return this.commit(planned);
  }

  /** Runs golden-script commands, and returns their events. */
  play(...commands: readonly string[]): readonly string[] {
    this.#lines = [];
    renderScript(commands.join("\n\n"), (command) => this.run(command));
    return this.#lines;
  }

  eventsOf(command: Command): readonly string[] {
    this.#lines = [];
    this.submit(command);
    return this.#lines;
  }

  move(replicas: number[] | null, balancer: { reason?: string } = {}): readonly string[] {
    return this.eventsOf({
      kind: "alterReassignments",
      partitions: [{ topic: "orders", partition: 0, replicas, ...balancer }],
      allowReplicationFactorChange: true,
      validateOnly: false,
    });
  }
}

/** Three brokers, and the partition orders-0 on the first two. */
function newWorld(): WatchedWorld {
  const world = new WatchedWorld();
  world.play("brokers 1 2 3", "create orders assign=0:1,2");
  return world;
}

/** Compares events with the file that lists the expected ones. */
function expectEvents(lines: readonly string[], name: string): Promise<void> {
  return expect(`${lines.join("\n")}\n`).toMatchFileSnapshot(`expected-events/${name}.txt`);
}

const alice = { principal: "User:alice" };

test("changes to topics and settings name the principal", async () => {
  const world = newWorld();
  world.origin = alice;
  await expectEvents(
    world.play(
      "create flights partitions=2 retention.ms=5",
      "grow flights to=4",
      "config topic:flights retention.ms=9",
      "config broker:1 log.retention.ms=7",
      "config broker:1 log.retention.ms=",
      "delete flights",
    ),
    "topics",
  );
});

test("a dry run and a refused password leave no event", () => {
  expect(newWorld().play("create flights validate", "config broker:1 ssl.key.password=x")).toEqual(
    [],
  );
});

test("a partition's way offline and back has a cause at each step", async () => {
  const world = newWorld();
  const fence = { kind: "fenceBroker", brokerId: 1, brokerEpoch: 1, reason: "silent" } as const;
  await expectEvents(
    [
      ...world.eventsOf(fence),
      ...world.play("fence 2", "register 2 process=second", "unfence 2", "report", "unfence 1"),
      ...world.play("alter 2 orders-0 isr=1,2", "elect preferred", "alter 1 orders-0 isr=1"),
    ],
    "offline",
  );
});

test("a controlled shutdown, a corrupt log and an unclean election are told apart", async () => {
  await expectEvents(
    [
      ...newWorld().play("shutdown 1", "fence 1", "unregister 1"),
      ...newWorld().play("alter 1 orders-0 isr=2", "fence 2", "report", "elect unclean orders-0"),
    ],
    "shutdown",
  );
});

test("a move is reported when it starts, is redirected, is cancelled and completes", async () => {
  const world = newWorld();
  world.origin = alice;
  const manual = [...world.move([1, 3]), ...world.move([3]), ...world.move(null)];
  world.origin = {};
  const automatic = world.move([3, 2], { reason: "broker 1 is draining" });
  await expectEvents(
    [...manual, ...automatic, ...world.play("alter 1 orders-0 isr=1,2,3")],
    "moves",
  );
});

test("a move back to the original replicas is not reported as a cancelled move to them", () => {
  const world = newWorld();
  world.play("brokers 4", "config topic:orders min.insync.replicas=2");
  world.move([3, 4]);
  world.play("alter 1 orders-0 isr=1,3");
  world.move([1, 2]);
  expect(world.play("alter 1 orders-0 isr=1,2,3")).toEqual([
    "move.cancelled: Partition orders-0 is back on its original replicas [1, 2]",
  ]);
});

test("a broker's mode explains the leader changes that follow", async () => {
  const world = newWorld();
  world.origin = alice;
  const events = (["maintenance", "active"] as const).flatMap((mode) =>
    world.eventsOf({ kind: "setBrokerMode", brokerId: 1, mode, validateOnly: false }),
  );
  await expectEvents(events, "modes");
});
