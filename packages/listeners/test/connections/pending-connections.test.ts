import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { SocketAdmission } from "../../src/connections/admission.ts";
import { ConnectionQuota } from "../../src/connections/connection-quota.ts";
import * as limits from "../../src/connections/limits.ts";
import { PendingConnections } from "../../src/connections/pending-connections.ts";
import { silentLog } from "./admissions.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Creates the pools of a listener that admits one client and one node. */
function createPools(pendingMax = 4) {
  const limitNames = { connectionsMax: "", connectionsPerAddressMax: "" };
  const newQuota = () =>
    new ConnectionQuota({ connectionsMax: 1, connectionsPerAddressMax: 1, limitNames }, silentLog);
  const pending = new PendingConnections(() => pendingMax, silentLog);
  const pools = { pending, quota: newQuota(), nodeQuota: newQuota() };
  const connect = ({ listener = "CLIENT", host = "a" } = {}) => {
    const state = { isOpen: true, bytesRead: 0 };
    const close = () => void (state.isOpen = false);
    const socket = { listener, host, bytesRead: () => state.bytesRead, close, reset: close };
    const admission = SocketAdmission.start(socket, pools) as SocketAdmission;
    return Object.assign(state, { admission });
  };
  return { ...pools, connect };
}

test("a connection is closed unless it authenticates before the deadline", () => {
  const { connect } = createPools();
  const [slow, quick] = [connect(), connect()];
  vi.advanceTimersByTime(limits.authenticationMsMax - 1);
  quick.admission.complete();
  vi.advanceTimersByTime(1);
  expect([slow.isOpen, quick.isOpen]).toEqual([false, true]);
  expect(slow.admission.complete()).toBe(false);
  vi.advanceTimersByTime(limits.pendingPollMs);
  expect(vi.getTimerCount()).toBe(0);
});

test("only the first response extends the time for a login", () => {
  const slow = createPools().connect();
  vi.advanceTimersByTime(limits.authenticationMsMax - 1);
  slow.admission.onResponse();
  vi.advanceTimersByTime(limits.loginMsMax - 1);
  slow.admission.onResponse();
  expect(slow.isOpen).toBe(true);
  vi.advanceTimersByTime(1);
  expect(slow.isOpen).toBe(false);
});

test("bytes that no protocol reports count until the client has authenticated", () => {
  const { connect } = createPools();
  const [pending, admitted] = [connect(), connect()];
  admitted.admission.complete();
  for (const each of [pending, admitted]) each.bytesRead = limits.pendingConnectionBytesMax + 1;
  vi.advanceTimersByTime(limits.pendingPollMs);
  expect([pending.isOpen, admitted.isOpen]).toEqual([false, true]);
});

test("S36: a flood displaces no idle client, other address or other listener", () => {
  const { connect } = createPools();
  const idle = connect();
  idle.admission.complete();
  vi.advanceTimersByTime(limits.idleMsMin);
  const others = [idle, connect({ host: "b" }), connect({ listener: "CONTROLLER" })];
  const flood = Array.from({ length: 100 }, () => connect());
  expect(others.map(({ isOpen }) => isOpen)).toEqual([true, true, true]);
  expect(flood.findIndex(({ isOpen }) => isOpen)).toBe(98);
});

test("S37: the pool bounds the memory of all connections together", () => {
  const { connect, pending } = createPools(1_000);
  const bytes = limits.pendingConnectionBytesMax;
  for (let count = 0; count < 400; count++) expect(connect().admission.charge(bytes)).toBe(true);
  expect(pending.count * bytes).toBeLessThan(limits.pendingPoolBytesMax);
});

test("a client that logs in at max.connections cannot take the slot of a node", () => {
  const { connect } = createPools();
  const [first, second, node] = [connect(), connect(), connect()];
  for (const { admission } of [first, second]) admission.markAsClient();
  for (const { admission } of [first, second, node]) admission.complete();
  expect([first.isOpen, second.isOpen, node.isOpen]).toEqual([true, false, true]);
  expect(node.admission.isForNodesOnly).toBe(true);
});

test("only a node can connect above the rate for new connections", () => {
  const { connect, quota } = createPools();
  quota.limitRate(() => "max.connection.creation.rate");
  expect(connect().admission.markAsClient()).toBe(false);
  expect(connect().admission.complete()).toBe(true);
});
