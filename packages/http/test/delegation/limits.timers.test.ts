import { assert } from "@sordini/base";
import { CallError } from "@sordini/peers/rpc";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { systemTimers } from "@sordini/platform/system";
import { ClientCache } from "../../src/delegation/client-cache.ts";
import * as limits from "../../src/delegation/limits.ts";
import { SharedChannels } from "../../src/delegation/shared-channels.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function setUp() {
  const open = vi.fn(() => ({ close: vi.fn() }));
  const channels = new SharedChannels(open, systemTimers);
  const closeIfIdle = vi.fn();
  const acquire = (user: string) =>
    channels.acquire({ nodeId: 1, host: "a", port: 1 }, user, () => void closeIfIdle(user));
  const slotOf = (user: string) => {
    const slot = acquire(user);
    assert(!(slot instanceof CallError), `${user} has a slot left`);
    return slot;
  };
  const fill = (user: string) => Array.from({ length: limits.callsPerUserMax }, () => slotOf(user));
  return { open, channels, acquire, slotOf, fill, closeIfIdle };
}

test("a user that has used up its portion does not keep others out", () => {
  const { acquire, slotOf, fill } = setUp();
  const [first] = fill("ada");
  expect(acquire("ada")).toMatchObject({ kind: "unreachable" });
  slotOf("bob");
  first?.release();
  first?.release();
  slotOf("ada");
  expect(acquire("ada")).toBeInstanceOf(CallError);
});

test("the number of connections does not grow with the number of users", () => {
  const { open, acquire } = setUp();
  const results = Array.from({ length: 2_000 }, (_, user) => acquire(String(user)));
  expect(open).toHaveBeenCalledTimes(limits.channelsPerBrokerMax);
  expect(results.at(-1)).toBeInstanceOf(CallError);
});

test("a user at its limit reclaims only its own idle calls, and a full pool reclaims all", () => {
  const { acquire, slotOf, fill, closeIfIdle } = setUp();
  slotOf("bob");
  fill("ada");
  acquire("ada");
  expect(new Set(closeIfIdle.mock.calls.flat())).toEqual(new Set(["ada"]));
  let user = 0;
  while (!(acquire(String(user)) instanceof CallError)) user += 1;
  expect(closeIfIdle).toHaveBeenCalledWith("bob");
});

test("a cancelled call keeps its slot for a while, which bounds the rate of resets", () => {
  const { acquire, fill } = setUp();
  for (const slot of fill("ada")) slot.releaseCancelled();
  expect(acquire("ada")).toBeInstanceOf(CallError);
  vi.advanceTimersByTime(limits.cancelledCallMs);
  fill("ada");
});

test("only an idle connection is closed, and a shutdown leaves no timer", () => {
  const { channels, slotOf } = setUp();
  slotOf("ada").release();
  const slot = slotOf("ada");
  vi.advanceTimersByTime(limits.channelIdleMsMax);
  expect(slot.channel.close).not.toHaveBeenCalled();
  slot.release();
  vi.advanceTimersByTime(limits.channelIdleMsMax);
  expect(slot.channel.close).toHaveBeenCalledOnce();
  const [cancelled, open] = [slotOf("ada"), slotOf("ada")];
  cancelled.releaseCancelled();
  channels.close();
  open.releaseCancelled();
  expect(open.channel.close).toHaveBeenCalledOnce();
  expect(vi.getTimerCount()).toBe(0);
});

test("the cache is bounded in age and size, and still finds the clients in use at shutdown", () => {
  const cache = new ClientCache<object>(systemTimers);
  const get = (key: string) => cache.get(key, () => ({ key }));
  const expired = get("ada");
  expect(get("ada")).toBe(expired);
  vi.advanceTimersByTime(limits.clientAgeMsMax);
  const replaced = get("ada");
  expect(replaced).not.toBe(expired);
  for (let user = 0; user < limits.cachedClientsMax; user++) get(String(user));
  expect(get("ada")).not.toBe(replaced);
  expect(vi.getTimerCount()).toBe(limits.cachedClientsMax);
  const alive = cache.clear();
  expect(alive).toContain(expired);
  expect(alive).toContain(replaced);
  expect(vi.getTimerCount()).toBe(0);
});
