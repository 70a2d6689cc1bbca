import type { ClientUnderTest } from "../adapter.ts";
import { franzGo, kafkaGo, sarama } from "./go.ts";
import { kafkaClients } from "./java.ts";
import { kafkajs } from "./kafkajs.ts";
import { kcat } from "./kcat.ts";
import { platformatic } from "./platformatic.ts";
import { aiokafka, confluentKafka, kafkaPython, legacyKafkaPython } from "./python.ts";

/** All tested clients, in the order in which they run. */
export const clients: readonly ClientUnderTest[] = [
  kafkajs,
  platformatic,
  kcat,
  confluentKafka,
  kafkaPython,
  legacyKafkaPython,
  aiokafka,
  franzGo,
  sarama,
  kafkaGo,
  kafkaClients,
];
