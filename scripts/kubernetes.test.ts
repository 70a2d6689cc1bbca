// `npm run task chaos:kubernetes` has the tests that need helm or a cluster.
import { execFileSync, spawnSync } from "node:child_process";
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { chartDirectory, headerOf, manifestsPath } from "./kubernetes/manifests.ts";

const read = (path: string): string => readFileSync(join(chartDirectory, path), "utf8");

test("the plain manifests are current; if not, run `npm run task gen:kubernetes`", () => {
  const text = readFileSync(manifestsPath, "utf8");
  const start = text.indexOf("---\n");
  expect(text.slice(0, start)).toBe(headerOf(text.slice(start)));
});

test("the chart has the version of the server", () => {
  const { version } = JSON.parse(read("../../../packages/server/package.json")) as {
    version: string;
  };
  expect(parse(read("Chart.yaml"))).toMatchObject({ version, appVersion: version });
});

describe.skipIf(process.platform === "win32")("the hooks before an upgrade", () => {
  /** Runs a hook after `commands`, while the installed cluster is down. */
  function runHook(script: string, commands: string) {
    using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-hook-"));
    writeFileSync(join(directory.path, "broker-ids"), "0,1,2");
    writeFileSync(join(directory.path, "immutable-values"), "same");
    const prelude = `
      BROKER_IDS=0,1,2 IMMUTABLE_VALUES=same
      sordini() { return 1; }
      sleep() { :; }
      ${commands}\n`;
    const hook = read(script).replaceAll(/\/etc\/sordini\/\w+|\/mnt\/shared\/config|\/tmp/g, ".");
    return spawnSync("bash", ["-euc", prelude + hook], { cwd: directory.path, encoding: "utf8" });
  }

  test.each([
    ["refuse to enable ACLs by default", "", "Set acls.enabled=true", 1],
    ["allow a repair if ACLs are enabled already", "StandardAuthorizer", "Continuing", 0],
  ])("%s", (...[, authorizer, message, exitCode]) => {
    const commands = `
      IMPLIES_ACLS=true
      echo authorizer.class.name=${authorizer} >server.properties`;
    const { stdout, status } = runHook("scripts/before-upgrade.sh", commands);
    expect(stdout).toContain(message);
    expect(status).toBe(exitCode);
  });

  test.each([
    ["refuse a controller that fails", 0, "Bad setting\nNode 0 (controller) does not start", 1],
    ["refuse a broker that fails", 100, "Bad setting\nNode 100 (broker) does not start", 1],
    ["accept nodes that start", -1, "Node 100 (broker) starts", 0],
  ])("%s", (...[, failingId, message, exitCode]) => {
    const commands = `
      SETTINGS= POD_HOST=a HTTP_SCHEME=http NODES=$'0 a controller A\n100 b broker B'
      trap 'kill $(jobs -p) || true' EXIT
      node() {
        ((id != ${failingId})) || { echo "Bad setting"; return 1; }
        echo "sordini node $id of cluster c is serving"
        exec sleep 60
      }`;
    const { stdout, status } = runHook("scripts/trial.sh", commands);
    expect(stdout).toContain(message);
    expect(status).toBe(exitCode);
  });
});

describe.skipIf(process.platform === "win32")("a pod that is told to stop", () => {
  const broker = ["255", "updated", "3"];

  /**
   * Runs the hook, and returns the times at which it ran `can-stop` and at which it ended. Each
   * field of `cluster` is a Bash expression of `SECONDS`, which only the hook's waits advance.
   */
  function timesOf(
    args: readonly string[],
    cluster: {
      updatedControllers?: string;
      exitCode?: string;
      isInstalled?: string;
      brokers?: string;
    },
  ): string[] {
    const { updatedControllers = "0", exitCode = "0", isInstalled = "1" } = cluster;
    const commands = `
      unset SECONDS; SECONDS=0; broker_count=${cluster.brokers ?? 3}
      sleep() { ((SECONDS += $1)); }
      timeout() { echo "check at $SECONDS"; code=$((${exitCode})); sleep 10; return $code; }
      getent() {
        for ((n = 0; n < (${updatedControllers}); n++)); do echo "10.0.0.$n $2"; done
        ((${isInstalled}))
      }
      trap 'echo "stop at $SECONDS"' EXIT\n`;
    const script = commands + read("scripts/before-stop.sh");
    const output = execFileSync("bash", ["-c", script, "hook", ...args], { encoding: "utf8" });
    return output.match(/^\w+ at \d+$/gm) ?? [];
  }

  test("waits only until the cluster can spare it, if it is a controller", () => {
    const times = timesOf(["255"], { exitCode: "SECONDS < 10 ? 3 : 0" });
    expect(times).toEqual(["check at 0", "check at 10", "stop at 20"]);
  });

  test("does not wait for controllers that are up to date", () => {
    expect(timesOf(broker, { updatedControllers: "3" })).toEqual(["check at 0", "stop at 10"]);
  });

  test("does not take an error for permission to stop", () => {
    const times = timesOf(["255"], { exitCode: "SECONDS < 10 ? 1 : 0" });
    expect(times).toEqual(["check at 0", "check at 12", "stop at 22"]);
    expect(timesOf(["60"], { exitCode: "1" }).at(-1)).toBe("stop at 60");
    const uninstalled = { exitCode: "1", isInstalled: "SECONDS < 5" };
    expect(timesOf(["255"], uninstalled)).toEqual(["check at 0", "stop at 22"]);
  });

  test.each(["0", "1"])("waits for controllers as the only broker, after code %s", (exitCode) => {
    const times = timesOf(broker, { updatedControllers: "SECONDS / 10", exitCode, brokers: "1" });
    expect(times).toEqual(["check at 0", "check at 30", "stop at 40"]);
  });

  test("keeps waiting through a short outage of DNS", () => {
    const isInstalled = "SECONDS < 15 || SECONDS > 20";
    const times = timesOf(broker, { updatedControllers: "SECONDS / 10", isInstalled });
    expect(times).toEqual(["check at 0", "check at 30", "stop at 40"]);
  });

  test("stops within its grace period, or soon after the release is deleted", () => {
    expect(timesOf(["20", "updated", "3"], {}).at(-1)).toBe("stop at 20");
    expect(timesOf(broker, { isInstalled: "SECONDS < 15" }).at(-1)).toBe("stop at 25");
  });
});
