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

describe.skipIf(process.platform === "win32")("the hook before an upgrade", () => {
  const brokenImage = "Cannot find module\nThe new image cannot run a server";
  test.each([
    ["an image whose server fails", false, "", brokenImage],
    ["to enable ACLs by default", true, "", "Set acls.enabled=true"],
    ["only the image if ACLs are enabled already", true, "StandardAuthorizer", brokenImage],
  ])("refuses %s", (...[, impliesAcls, authorizer, message]) => {
    using directory = mkdtempDisposableSync(join(tmpdir(), "sordini-hook-"));
    writeFileSync(join(directory.path, "broker-ids"), "0,1,2");
    writeFileSync(join(directory.path, "immutable-values"), "same");
    writeFileSync(join(directory.path, "server.properties"), `authorizer.class.name=${authorizer}`);
    const commands = `
      BROKER_IDS=0,1,2 IMMUTABLE_VALUES=same IMPLIES_ACLS=${impliesAcls}
      node() { echo "Cannot find module"; return 1; }
      sordini() { return 1; }
      sleep() { wait; }\n`;
    const hook = read("scripts/before-upgrade.sh").replaceAll(/\/etc\/sordini\/\w+|\/tmp/g, ".");
    const options = { cwd: directory.path, encoding: "utf8" } as const;
    const { stdout, status } = spawnSync("bash", ["-euc", commands + hook], options);
    expect(stdout).toContain(message);
    expect(status).toBe(1);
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
