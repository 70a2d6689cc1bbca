export { runChaos } from "./chaos-run.ts";
export { type DemoReport, runDemo } from "./demo/run.ts";
export type { Metrics } from "./support/metrics.ts";
export { LiveView, type Screen } from "./support/live-view.ts";
export type { ChaosOptions, Target, TimedOptions } from "./options.ts";
export type { ChaosReport } from "./report.ts";
export { runSecurity } from "./security/security-run.ts";
export type { TimedReport } from "./runner/report.ts";
export { runTimed } from "./runner/run.ts";
