import { Socket } from "node:net";
import { expect, onTestFinished, test, vi } from "vitest";
import { type ClientServers, serveBoth } from "../../src/connections/both-protocols.ts";
import type { Reception } from "../../src/connections/listener-context.ts";

// One timer of Node's takes anything above 2^31-1 ms for a single millisecond.
test.each([1_000, 2 ** 32])(
  "a silent connection is closed after %d ms, not before",
  (idleMsMax) => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const socket = new Socket();
    const ignore = (): void => undefined;
    serveBoth({} as ClientServers, { idleMsMax } as Reception)(socket, ignore, ignore);
    vi.advanceTimersByTime(idleMsMax - 1);
    expect(socket.destroyed).toBe(false);
    vi.advanceTimersByTime(1);
    expect(socket.destroyed).toBe(true);
  },
);
