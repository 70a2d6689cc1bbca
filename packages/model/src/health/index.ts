// "@sordini/model/health" holds the rules of `cluster health` and `broker can-stop`. They are pure
// functions in this package, because both the SDK and a broker may import it.

export * from "./assess-health.ts";
export * from "./assess-stop.ts";
export * from "./facts.ts";
export { type Finding, type FindingCode, scopeOf, severities, type Severity } from "./findings.ts";
export * from "./inspection.ts";
export { describeLeaderlessQuorum } from "./node-rules.ts";
export { scheduleOverdueMs } from "./queue-rules.ts";
export * from "./voters.ts";
export { examplesMax } from "./wording.ts";
