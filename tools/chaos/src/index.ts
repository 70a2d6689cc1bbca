export { type DemoReport, runDemo } from "./demo/run.ts";
export { runChaos } from "./runner/chaos.ts";
export type { KillOptions, TimedOptions } from "./runner/options.ts";
export { runSecurity } from "./security/security-run.ts";
export { LiveView } from "./support/live-view.ts";
