import { spawnSync } from "node:child_process";
import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { startTimeOf } from "@sordini/platform";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { startHeartbeatFile } from "../src/heartbeat-file.ts";

const script = join(import.meta.dirname, "../../../deploy/image/health");
const startTime = startTimeOf(process.pid);

/** Runs the image's health check with a PATH in which it finds no program. */
function passesWithoutNode(): boolean {
  return (
    spawnSync(script, { env: { PATH: "/nowhere", KAFKA_PROCESS_ROLES: "broker" } }).status === 0
  );
}

describe.runIf(startTime !== null)("the image's health check", () => {
  test("starts no program while the server is healthy", () => {
    vi.useFakeTimers();
    onTestFinished(() => void vi.useRealTimers());
    const isHealthy = vi.fn(() => true);
    const heartbeat = startHeartbeatFile({ isHealthy, processCount: 1, log: { info: vi.fn() } });
    onTestFinished(() => heartbeat.stop());
    for (const health of [true, false, true]) {
      isHealthy.mockReturnValue(health);
      vi.advanceTimersToNextTimer();
      expect(passesWithoutNode()).toBe(health);
    }
    heartbeat.stop();
    expect(passesWithoutNode()).toBe(false);
  });

  test.each([
    ["a fresh heartbeat", `${startTime} 1 9999999999`, true],
    ["a blocked event loop", `${startTime} 1 1`, false],
    ["an earlier process with the same id", "0 1 9999999999", false],
    ["one of two brokers", `${startTime} 2 9999999999`, false],
    ["an expression that bash would evaluate", `${startTime} 1 9**12`, false],
  ])("recognizes %s", (_, fields, passes) => {
    const path = `/dev/shm/sordini-heartbeat-${process.pid}`;
    writeFileSync(path, `${process.pid} ${fields}\n`);
    onTestFinished(() => rmSync(path));
    expect(passesWithoutNode()).toBe(passes);
  });
});
