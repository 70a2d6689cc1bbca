import { defineConfig } from "vitest/config";

// `npm run chaos:docker` tests the image in real containers. It has its own configuration, so that
// a plain `vitest run` neither builds images nor needs a container engine.
export default defineConfig({
  test: {
    reporters: ["verbose", "./scripts/passed-failed-reporter.ts"],
    projects: [
      {
        test: {
          name: "docker",
          include: ["tools/*/test/**/*.docker.test.ts"],
          // The first run pulls the base images and builds ours.
          testTimeout: 900_000,
          hookTimeout: 900_000,
          expect: { poll: { timeout: 120_000, interval: 250 } },
          fileParallelism: false,
        },
      },
    ],
  },
});
