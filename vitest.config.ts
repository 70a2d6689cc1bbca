import { devNull } from "node:os";
import { defineConfig, type ViteUserConfig } from "vitest/config";

/** `npm test` runs the quick tier, and `npm run test:full` runs the full one. */
export type Tier = "quick" | "full";

declare module "vitest" {
  export interface ProvidedContext {
    /** Tests that scale with the tier read it with `inject("tier")`. */
    tier: Tier;
    /** Expensive property tests multiply their number of runs by this factor. */
    runsFactor: number;
  }
}

export default configOf("quick");

/**
 * Returns the Vitest configuration of one tier. A file's name decides which project runs it:
 *
 * - `*.test.ts` (unit): cores, ports and single components, in the test's own process.
 * - `*.timers.test.ts` (timers): unit tests that count all fake timers. Each file has its own
 *   process, because a connection that an earlier file has closed may still start a timer.
 * - `tools/sim/test` (sim): the simulator. It forbids real clocks and timers while it runs, so
 *   it cannot share a worker with tests that use them.
 * - `*.cluster.test.ts` (cluster): real server processes.
 * - `scripts/*.test.ts` (tidy): rules about the repository itself.
 *
 * Only the full tier runs files with `.full.` in their name. `*.docker.test.ts` and
 * `*.packed.test.ts` need a container engine or the npm registry, and have their own commands.
 */
export function configOf(tier: Tier): ViteUserConfig {
  const otherTier = tier === "quick" ? ["**/*.full.*"] : [];
  const shared = {
    provide: { tier, runsFactor: tier === "quick" ? 1 : 5 },
    // Node runs the sources itself, as in production, and each worker loads them only once. Tests
    // must therefore leave no global state behind.
    experimental: { viteModuleRunner: false, nodeLoader: false },
    isolate: false,
    // The CLI must neither use nor change the profiles of the developer who runs the tests.
    env: { XDG_CONFIG_HOME: devNull, SORDINI_PROFILE: "" },
    restoreMocks: true,
    unstubEnvs: true,
    // The timeouts are generous because they only have to end tests that hang.
    testTimeout: tier === "quick" ? 120_000 : 600_000,
    hookTimeout: 120_000,
    expect: { poll: { timeout: 60_000 } },
  };
  const unit = {
    name: "unit",
    include: ["{packages,tools,examples}/*/test/**/*.test.ts"],
    exclude: ["tools/sim/**", "**/*.{cluster,docker,packed,timers}.test.ts", ...otherTier],
  };
  const timers = {
    name: "timers",
    include: ["packages/*/test/**/*.timers.test.ts"],
    isolate: true,
  };
  const sim = { name: "sim", include: ["tools/sim/test/**/*.test.ts"], exclude: otherTier };
  const tidy = { name: "tidy", include: ["scripts/*.test.ts"] };
  const cluster = {
    name: "cluster",
    include: [
      "{packages,tools,examples}/*/test/**/*.cluster.test.ts",
      "scripts/docs/*.cluster.test.ts",
    ],
    exclude: otherTier,
    // Clusters run last and two at a time, so that a failover does not compete for the CPU with
    // the simulator or with many other clusters.
    sequence: { groupOrder: 1 },
    maxWorkers: 2,
  };
  return defineConfig({
    test: {
      maxWorkers: 3,
      reporters: [
        "default",
        "./scripts/slowest-files-reporter.ts",
        "./scripts/passed-failed-reporter.ts",
      ],
      projects: [unit, timers, sim, tidy, cluster].map((project) => ({
        test: { ...shared, ...project },
      })),
    },
  });
}
