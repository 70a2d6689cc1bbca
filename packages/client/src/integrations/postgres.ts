export { postgresSink } from "./postgres/sink.ts";
export { transaction } from "./postgres/transaction.ts";
export type * from "./postgres/types.ts";
