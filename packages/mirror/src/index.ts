export { back } from "./back.ts";
export { MirrorError } from "./errors.ts";
export type {
  GroupSummary,
  Operator,
  PlannedPromotion,
  PlannedReturn,
  PlanOptions,
} from "./operator.ts";
export { forcePromote, promote } from "./promote.ts";
export { prepareRun, type RunOptions } from "./run.ts";
export { type Clusters, type Role, Side } from "./side.ts";
export { status, type StatusOptions } from "./status.ts";
export { problemsOf, type TopicProblem } from "./survey.ts";
export { verify } from "./verify.ts";
