import { type ControllerAddress, failure, Prng, sleep } from "@sordini/base";
import type { AdminCommand, CommandReply, LeaderCommand, Redirect } from "@sordini/metadata";
import { describe, expect, test } from "vitest";
import { ActiveController } from "../src/controller/active-controller.ts";
import { ControllerClient } from "../src/controller/controller-client.ts";
import type { Peers } from "../src/ports/ports.ts";
import { VirtualTime } from "./virtual-time.ts";

type Command = AdminCommand | LeaderCommand;

const create: Command = { kind: "createTopics", topics: [], validateOnly: false };
const broker = { brokerId: 1, brokerEpoch: 1, incarnationId: "AAAAAAAAAAAAAAAAAAAAAA" };
const ids: Command = { kind: "allocateProducerIds", ...broker };
const created: CommandReply = { kind: "createTopics", topics: [] };
const block: CommandReply = { kind: "allocateProducerIds", firstProducerId: 0, count: 10 };

const notController = (controllerId = -1): Redirect => ({
  ...failure("NOT_CONTROLLER", "another one is active"),
  controllerId,
});
const lost: Redirect = { ...failure("REQUEST_TIMED_OUT", "no response"), controllerId: -1 };
const unreachable: Redirect = { ...failure("BROKER_NOT_AVAILABLE", "refused"), controllerId: -1 };

/**
 * Submits `command` to controllers 1, 2 and 3, which send the scripted responses in order. The
 * first response takes `firstResponseMs`, and is lost if the attempt times out before that.
 */
async function submit(
  command: Command,
  responses: readonly (CommandReply | Redirect)[],
  { timeoutMs = 1000, firstResponseMs = 0 } = {},
) {
  const time = new VirtualTime();
  const contacted: number[] = [];
  const peers = {
    forward: async ({ nodeId }: ControllerAddress, _: unknown, attemptMs: number) => {
      contacted.push(nodeId);
      if (contacted.length === 1 && firstResponseMs > 0) {
        await sleep(time, Math.min(firstResponseMs, attemptMs));
        if (attemptMs < firstResponseMs) return lost;
      }
      return responses[Math.min(contacted.length, responses.length) - 1];
    },
  } as unknown as Peers;
  const active = new ActiveController(
    [1, 2, 3].map((nodeId) => ({ nodeId, host: "controller", port: nodeId })),
  );
  const rng = new Prng(1);
  const client = new ControllerClient({ peers, active, clock: time, timers: time, rng });
  let reply: object | undefined;
  void client.submit(command, timeoutMs).then((settled) => (reply = settled));
  await time.advance(2 * timeoutMs);
  return { contacted, reply, known: active.known };
}

describe("a command", () => {
  test("follows a redirect to the named controller", async () => {
    const { contacted, reply, known } = await submit(create, [notController(3), created]);
    expect([contacted, reply, known]).toEqual([[1, 3], created, 3]);
  });

  test("rotates through the controllers while none is active or reachable", async () => {
    const { contacted, reply } = await submit(create, [
      notController(),
      unreachable,
      unreachable,
      created,
    ]);
    expect([contacted, reply]).toEqual([[1, 2, 3, 1], created]);
  });

  test("is not resent if the first copy may have taken effect", async () => {
    const { contacted, reply } = await submit(create, [lost, created]);
    expect([contacted, reply]).toEqual([[1], lost]);
  });

  test("is not resent if it changes an ISR, as a rejection would prove nothing (B35)", async () => {
    const propose: Command = { kind: "alterPartition", ...broker, changes: [] };
    const refused: CommandReply = { kind: "alterPartition", results: [] };
    const { contacted, reply } = await submit(propose, [lost, refused]);
    expect([contacted, reply]).toEqual([[1], lost]);
  });

  test("is not resent if a late copy could undo another client's change (I12)", async () => {
    const alter: Command = { kind: "alterConfigs", changes: [], validateOnly: false };
    const elect: Command = { kind: "electLeaders", election: "unclean", partitions: null };
    expect((await submit(alter, [lost, created])).contacted).toEqual([1]);
    expect((await submit(elect, [lost, created])).contacted).toEqual([1]);
  });

  test("is resent if a duplicate is harmless", async () => {
    const { contacted, reply } = await submit(ids, [lost, block]);
    expect([contacted, reply]).toEqual([[1, 2], block]);
  });

  test("is resent if it names the revision that it follows", async () => {
    const change = { kind: "setStoreState", ...broker, state: { revision: 2 } } as Command;
    const done: CommandReply = { kind: "setStoreState" };
    expect(await submit(change, [lost, done])).toMatchObject({ contacted: [1, 2], reply: done });
  });

  test("waits for a slow controller until its own timeout if it cannot be resent", async () => {
    const slow = { timeoutMs: 30_000, firstResponseMs: 20_000 };
    expect(await submit(create, [created], slow)).toMatchObject({ contacted: [1], reply: created });
    expect(await submit(ids, [block], slow)).toMatchObject({ contacted: [1, 2], reply: block });
    const tooSlow = { timeoutMs: 30_000, firstResponseMs: 40_000 };
    expect(await submit(create, [created], tooSlow)).toMatchObject({ contacted: [1], reply: lost });
  });

  test("times out with the last error and a likely cause", async () => {
    const { reply } = await submit(create, [unreachable]);
    expect(reply).toMatchObject({ error: "REQUEST_TIMED_OUT" });
    expect(reply).toHaveProperty("message", expect.stringContaining("refused"));
    // The usual cause is that the other controllers are down.
    expect(reply).toHaveProperty(
      "message",
      expect.stringContaining("may have lost their majority"),
    );
  });
});
