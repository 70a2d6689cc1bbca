import { defineConfig } from "vitest/config";

// packed: the tarballs, installed as users install them. A configuration of its own, since it needs
// the npm registry for other versions of Node and for dependencies: `npm run test:packed`.
export default defineConfig({
  test: {
    reporters: ["verbose", "./scripts/passed-failed-reporter.ts"],
    projects: [
      {
        test: {
          name: "packed",
          include: ["tools/*/test/**/*.packed.test.ts"],
          testTimeout: 600_000,
          hookTimeout: 600_000,
          fileParallelism: false,
        },
      },
    ],
  },
});
