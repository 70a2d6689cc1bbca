export type { Transport } from "./connections/connection.ts";
export {
  type Accepted,
  createRequestLedger,
  KafkaServer,
  type KafkaServerOptions,
} from "./server.ts";
