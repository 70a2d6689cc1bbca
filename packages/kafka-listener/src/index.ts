export type { Transport } from "./connections/connection.ts";
export {
  type Accepted,
  createRequestBudget,
  KafkaServer,
  type KafkaServerOptions,
} from "./server.ts";
export { checkFeatureUpdate } from "./translate/features.ts";
