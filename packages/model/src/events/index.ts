export * from "./event.ts";
export * from "./event-log.ts";
export * from "./recent-events.ts";
export { describePartitions, restrictEvent } from "./summary.ts";
