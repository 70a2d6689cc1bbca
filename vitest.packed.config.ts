import { defineConfig } from "vitest/config";

// `npm run test:packed` installs the tarballs as users do. It has its own configuration because it
// needs the npm registry for dependencies and other versions of Node.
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
