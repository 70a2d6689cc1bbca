import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { devNull, tmpdir } from "node:os";
import { join } from "node:path";
import { type AuditEvent, disabledAudit } from "@sordini/model";
import { supports } from "@sordini/platform";
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { systemClock, systemTimers } from "@sordini/platform/system";
import { loadConfig } from "@sordini/server-config/load";
import { formatProperties, parseProperties } from "@sordini/server-config/properties";
import { AuditLog, foldLimits, foldWindowMs } from "../src/audit/audit-log.ts";
import { openAuditLog } from "../src/audit/open-audit-log.ts";
import { RotatingFile, type RotatingFileOptions } from "../src/audit/rotating-file.ts";

const failedLogin: AuditEvent = {
  type: "authentication",
  result: "failure",
  principal: "User:alice",
  address: "10.0.0.1:5000",
  listener: "CLIENT",
  operation: "PLAIN",
};
const change: AuditEvent = { ...failedLogin, type: "change", result: "success" };

describe("AuditLog", () => {
  let lines: Record<string, unknown>[];
  let audit: AuditLog;
  let reportDropped: (count: number) => void;

  beforeEach(() => {
    vi.useFakeTimers({ now: Date.parse("2026-11-01T12:00:00Z") });
    lines = [];
    const output = {
      write: (line: string) => void lines.push(JSON.parse(line) as Record<string, unknown>),
      onLinesDropped: (callback: typeof reportDropped) => void (reportDropped = callback),
      close: () => Promise.resolve(),
    };
    audit = new AuditLog({ nodeId: 3, output, clock: systemClock, timers: systemTimers });
  });
  afterEach(() => void vi.useRealTimers());

  const eventsAccountedFor = () => lines.reduce((sum, { count = 1 }) => sum + Number(count), 0);

  test("writes the first event at once, and counts its repeats from any port", () => {
    for (const port of [5000, 5001, 5002]) {
      audit.record({ ...failedLogin, address: `10.0.0.1:${port}` });
    }
    expect(lines).toEqual([{ time: "2026-11-01T12:00:00.000Z", node: 3, ...failedLogin }]);
    vi.advanceTimersByTime(foldWindowMs);
    expect(lines.slice(1)).toMatchObject([{ ...failedLogin, address: "10.0.0.1", count: 2 }]);
    audit.record(failedLogin);
    expect(lines).toHaveLength(3);
  });

  test("a client that invents names neither fills the log nor hides another client", () => {
    for (let i = 0; i < 5_000; i++) audit.record({ ...failedLogin, principal: `User:${i}` });
    audit.record({ ...failedLogin, address: "10.0.0.2:1" });
    expect(lines).toHaveLength(foldLimits.linesPerSourceMax + 1);
    expect(lines.at(-1)).toMatchObject({ address: "10.0.0.2:1" });
    vi.advanceTimersByTime(foldWindowMs);
    expect(eventsAccountedFor()).toBe(5_001);
  });

  test("failed logins from many addresses hide no other kind of event", () => {
    for (let i = 0; i < 5_000; i++) audit.record({ ...failedLogin, address: `host-${i}:1` });
    expect(lines).toHaveLength(foldLimits.linesPerCategoryMax);
    audit.record({ ...failedLogin, result: "success" });
    expect(lines.at(-1)).toMatchObject({ result: "success" });
    vi.advanceTimersByTime(foldWindowMs);
    expect(lines).toHaveLength(foldLimits.linesPerCategoryMax + 2);
    expect(eventsAccountedFor()).toBe(5_001);
  });

  test("every change that may have taken effect has its own line, unless it is routine", () => {
    for (let i = 0; i < 200; i++) {
      audit.record(change);
      audit.record({ ...change, result: "unknown" });
      audit.record({ ...change, isRoutine: true });
    }
    expect(lines).toHaveLength(401);
  });

  test("shortens what a client can choose, and omits unknown fields", () => {
    const long = "x\n".repeat(100_000);
    const texts = { principal: long, operation: long, resource: long, rule: long, detail: long };
    audit.record({ ...failedLogin, ...texts, password: "secret" } as AuditEvent);
    expect(JSON.stringify(lines).length).toBeLessThan(5_000);
    expect(lines[0]).not.toHaveProperty("password");
  });

  test("records dropped lines, and writes the pending counts when it closes", async () => {
    reportDropped(7);
    audit.record(failedLogin);
    audit.record(failedLogin);
    await audit.close();
    expect(lines).toMatchObject([{ type: "dropped", count: 7 }, failedLogin, { count: 1 }]);
    expect(vi.getTimerCount()).toBe(0);
  });
});

describe("RotatingFile", () => {
  async function openFile(options: Partial<RotatingFileOptions> = {}) {
    const directory = mkdtempSync(join(tmpdir(), "sordini-audit-"));
    onTestFinished(() => rmSync(directory, { recursive: true, force: true }));
    const path = join(directory, "audit.log");
    const log = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
    const limits = { fileBytesMax: 1_000, oldFilesMax: 2, queuedBytesMax: 1_000 };
    const file = await RotatingFile.open({ path, log, ...limits, ...options });
    file.onLinesDropped((count) => file.write(`-${count}\n`));
    const writeAndWait = (line: string) => {
      file.write(line);
      return file.close();
    };
    const read = (suffix = "") => readFileSync(path + suffix, "utf8");
    return { directory, path, file, log, writeAndWait, read };
  }

  test.runIf(supports.fileModes)(
    "only the owner can read the file, also after another program has removed it",
    async () => {
      const { path, writeAndWait, read } = await openFile();
      expect(statSync(path).mode & 0o777).toBe(0o600);
      rmSync(path);
      await writeAndWait("a\n");
      expect(read()).toBe("a\n");
      expect(statSync(path).mode & 0o777).toBe(0o600);
    },
  );

  test("keeps a bounded number of old files", async () => {
    const { directory, writeAndWait, read } = await openFile({ fileBytesMax: 4 });
    for (const letter of "abcdefg") await writeAndWait(`${letter}\n`);
    expect(readdirSync(directory)).toHaveLength(3);
    expect([read(".2"), read(".1"), read()]).toEqual(["c\nd\n", "e\nf\n", "g\n"]);
  });

  test("counts the lines that do not fit into the queue", async () => {
    const { file, read } = await openFile({ queuedBytesMax: 6 });
    for (const letter of "abcdefg") file.write(`${letter}\n`);
    await file.close();
    expect(read()).toBe("a\nb\nc\n-4\n");
  });

  test("logs a failure once, and counts the lines that it lost", async () => {
    const { directory, log, writeAndWait, read } = await openFile();
    rmSync(directory, { recursive: true });
    await writeAndWait("a\n");
    await writeAndWait("b\n");
    mkdirSync(directory);
    await writeAndWait("c\n");
    expect(read()).toBe("c\n-2\n");
    expect(log.error).toHaveBeenCalledOnce();
  });

  test("refuses a path that it must not rename", async () => {
    await expect(openFile({ path: devNull })).rejects.toThrow("not a regular file");
  });
});

describe("openAuditLog", () => {
  function open(...lines: readonly string[]) {
    const node = ["process.roles=broker,controller", "node.id=1", "log.dirs=data"];
    const text = [...node, "controller.quorum.voters=1@127.0.0.1:9093", ...lines];
    const { config } = loadConfig(parseProperties(text.join("\n"), "server.properties"));
    return openAuditLog(config, { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() });
  }
  const acls = "authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";

  test("the audit log is on by default only if the node has any security", async () => {
    expect((await open()).sink).toBe(disabledAudit);
    expect((await open(acls)).sink).toBeInstanceOf(AuditLog);
    expect((await open(acls, "sordini.audit.log=off")).sink).toBe(disabledAudit);
  });

  test("a file that cannot be created stops the start", async () => {
    const opening = open(
      formatProperties({ "sordini.audit.log": join(import.meta.filename, "a") }),
    );
    await expect(opening).rejects.toThrow(/^Cannot open the audit log .*: set sordini.audit.log/);
  });
});
