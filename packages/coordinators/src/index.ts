export * from "./admin/describe.ts";
export * from "./admin/describe-consumer-group.ts";
export * from "./assignment.ts";
export * from "./commands.ts";
export {
  consumerAssignment,
  consumerSubscription,
  readAssignment,
} from "./consumer-protocol.ts";
export { checkReader } from "./consumer/check-reader.ts";
export { checkNames } from "./consumer/checks.ts";
export * from "./consumer/group.ts";
export { hasNews } from "./consumer/reconcile.ts";
export * from "./consumer/subscribed.ts";
export type { Plan, PlanContext, TopicPatterns, Woken } from "./draft.ts";
export * from "./image.ts";
export * from "./limits.ts";
export * from "./log/records.ts";
export { memberBytesOf } from "./member-bytes.ts";
export * from "./offsets/offsets.ts";
export * from "./overtaken.ts";
export { plan } from "./plan.ts";
export { noSuchGroup, notEmpty } from "./refusals.ts";
export * from "./replay.ts";
export * from "./roster.ts";
export * from "./settings.ts";
export * from "./state.ts";
export * from "./take-over.ts";
