import { expect, test } from "vitest";
import { type Plan, rebalancedEvent } from "../../src/groups/index.ts";
import { play } from "./play.ts";
import { World } from "./world.ts";

/** A world that collects why its groups rebalance. */
class WatchedWorld extends World {
  #messages: string[] = [];

  constructor() {
    super();
    play(this, "settings initialRebalanceDelayMs=0");
  }

  override show(plan: Plan, options = { commits: true }): string[] {
    this.#messages.push(...plan.events.map(({ message }) => message));
    return super.show(plan, options);
  }

  /** Runs the commands, and returns the causes with each member reduced to its name. */
  causesOf(...commands: readonly string[]): string[] {
    this.#messages = [];
    play(this, ...commands);
    return this.#messages.map((message) =>
      message.replace(/^.* because (member "([a-z]+)[^"]*" \(client "[^"]*" at "[^"]*"\))?/, "$2"),
    );
  }

  get result(): string | undefined {
    return rebalancedEvent(this.coordinator.state, { groupId: "g", durationMs: 12.3 })?.message;
  }
}

test("a classic rebalance blames the member that caused it, and not those that rejoin", () => {
  const world = new WatchedWorld();
  expect(world.causesOf("join g anna old", "sync g anna", "join g bob old", "join g anna")).toEqual(
    ["anna joined", "bob joined"],
  );
  expect(world.result).toBeUndefined();
  expect(world.causesOf("sync g anna", "sync g bob", "beat g bob")).toEqual([]);
  expect(world.result).toBe(
    'Group "g" is stable with 2 members in generation 2, after a rebalance of 12 ms',
  );
  expect(
    world.causesOf("join g bob topics=flights,trains", "leave g anna", "sync g bob", "wait 600"),
  ).toEqual([
    "bob changed its subscription",
    "anna left",
    "bob sent no heartbeat within its session timeout",
  ]);
  expect(world.result).toBe('Group "g" has no members left');
});

test("a classic member that is too slow is told apart from one that is silent", () => {
  const world = new WatchedWorld();
  const join = (name: string) => `join g ${name} old session=100000 rebalance=5000`;
  play(world, join("anna"), "sync g anna", join("bob"));
  expect(world.causesOf("wait 11")).toEqual([
    "anna did not rejoin within the rebalance timeout (max.poll.interval.ms)",
    "bob did not fetch its assignment within the rebalance timeout",
  ]);
});

test("a consumer group names members and topics as causes", () => {
  const world = new WatchedWorld();
  expect(world.causesOf("enter g anna", "report g anna", "enter g bob")).toEqual([
    "anna joined",
    "bob joined",
  ]);
  expect(world.result).toBeUndefined();
  expect(world.causesOf("exit g bob", "more flights 2", "report g anna", "wait 600")).toEqual([
    "bob left",
    "topic flights grew from 4 to 6 partitions",
    "anna sent no heartbeat within its session timeout",
  ]);
});
