import { describe, expect, test } from "vitest";
import { catalog } from "../src/catalog.ts";
import { missingOf } from "../src/measuring/needs.ts";
import { selectRows } from "../src/options.ts";
import { benchCommand } from "./run-bench.ts";

describe.runIf(process.platform === "linux")("npm run bench", () => {
  const canRun = (name: string): boolean =>
    selectRows(catalog, [name]).every(({ needs }) => missingOf(needs).length === 0);
  const names = ["brokers", "clients", "serdes", "console", "streams", "files", "queues"];

  test.each([...names, "one-server-records", "hostile"].filter(canRun))(
    "a quick run of %s has every metric",
    async (name) => {
      using bench = benchCommand();
      await bench.run(`${name} --quick`);
      for (const row of selectRows(catalog, [name])) {
        const sides = Object.values(bench.rows()[row.name]?.[0] ?? {});
        expect(Object.keys(sides[0]?.[0] ?? {})).toEqual(
          expect.arrayContaining(Object.keys(row.metrics)),
        );
      }
    },
  );

  test.runIf(canRun("writes"))("a run beside a checkout continues where it ended", async () => {
    using bench = benchCommand();
    await bench.run("one-by-one --beside . --quick");
    const [first] = bench.rows()["one-by-one"]!;
    const { stdout } = await bench.run("one-by-one --beside . --quick --rounds 2");
    const rounds = bench.rows()["one-by-one"]!;
    expect(rounds[0]).toEqual(first);
    expect(rounds.map((round) => Object.keys(round).join())).toEqual(["Sordini,.", ".,Sordini"]);
    expect((await bench.run("--report")).stdout).toBe(stdout);
    await expect(bench.run("one-by-one --quick")).rejects.toMatchObject({ code: 2 });
  });

  test("a row without its prerequisite is skipped, with the reason", async () => {
    using bench = benchCommand();
    const { stderr } = await bench.run("steady console-search failover --plan", { PATH: "" });
    expect(stderr).toContain("SKIPPED: steady needs Go");
    expect(stderr).toContain("SKIPPED: console-search needs kcat");
    expect(stderr).toContain("Rows: failover\n");
  });
});
