import { defineConfig } from "vitest/config";

// `npm run test:monitoring` tests deploy/monitoring. It has its own configuration, because it needs
// Prometheus and waits for alerts in real time.
export default defineConfig({
  test: {
    reporters: ["verbose", "./scripts/passed-failed-reporter.ts"],
    projects: [
      {
        test: {
          name: "monitoring",
          include: ["scripts/monitoring/*.test.ts"],
          testTimeout: 300_000,
          hookTimeout: 120_000,
          expect: { poll: { timeout: 120_000, interval: 500 } },
        },
      },
    ],
  },
});
