export * from "./commands.ts";
export * from "./context.ts";
export * from "./describe.ts";
export * from "./image.ts";
export * from "./limits.ts";
export * from "./machine.ts";
export { checkOwner, checkTransactionalId, type ProducerIdentity } from "./producers.ts";
export type { TransactionRecord } from "./records.ts";
export type { TransactionCoordinatorState, TransactionPlan } from "./state.ts";
