import type { ClientUnderTest } from "../client-port.ts";
import { franzGo, sarama } from "./go.ts";
import { kafkaClients } from "./java.ts";
import { kafkajs } from "./kafkajs.ts";
import { kcat } from "./kcat.ts";
import { platformatic } from "./platformatic.ts";
import { confluentKafka, kafkaPython } from "./python.ts";

/** In the order of the report. */
export const clients: readonly ClientUnderTest[] = [
  kafkajs,
  platformatic,
  kcat,
  confluentKafka,
  kafkaPython,
  franzGo,
  sarama,
  kafkaClients,
];
