import type {
  ICustomPartitioner,
  ProducerBatch,
  ProducerRecord,
  RecordMetadata,
} from "@nestjs/microservices/external/kafka.interface.js";
import type { Client, Partitioner, Producer, Topic } from "../../index.ts";
import { invalid } from "../../options/options.ts";
import { toRecord } from "./messages.ts";
import type { TransportOptions } from "./options.ts";
import { isTypedTopic, typedSidesOf, withoutTypedSides } from "./typed-topics.ts";

/** The sending methods of a kafkajs producer, as `KafkaContext.getProducer()` returns them. */
export class ProducerAdapter {
  readonly #producer: Producer;

  constructor(producer: Producer) {
    this.#producer = producer;
  }

  /** Resolves to the first offset in each partition. Waits and rejects like `Producer.sendMany`. */
  async send({
    topic,
    messages,
  }: Omit<ProducerRecord, "topic"> & { topic: Topic }): Promise<RecordMetadata[]> {
    const definition = isTypedTopic(topic) ? topic : { name: topic };
    const records = messages.map((message) =>
      Object.assign(
        toRecord(withoutTypedSides(definition, message)),
        typedSidesOf(definition, message),
      ),
    );
    const stored = await this.#producer.sendMany(definition, records);
    return [...Map.groupBy(stored, ({ partition }) => partition)].map(([partition, [first]]) => ({
      topicName: definition.name,
      partition,
      errorCode: 0,
      baseOffset: String(first?.offset),
    }));
  }

  /** Like `send`, for several topics. Rejects with the first failure. */
  async sendBatch({ topicMessages = [] }: ProducerBatch): Promise<RecordMetadata[]> {
    return (await Promise.all(topicMessages.map((each) => this.send(each)))).flat();
  }
}

export function createProducer(client: Client, options: TransportOptions): Producer {
  const { createPartitioner, ...producer } = options.producer ?? {};
  if ("transactionalId" in producer) {
    throw invalid("The Nest transport cannot use a transactionalId. Use the SDK for transactions.");
  }
  if (createPartitioner !== undefined) producer.partitioner ??= toPartitioner(createPartitioner);
  return client.producer({ autoCreateTopics: true, ...producer });
}

function toPartitioner(create: ICustomPartitioner): Partitioner {
  const choose = create();
  return ({ topic, key, partitionCount }) => {
    // The SDK does not tell a partitioner about leaders, so every partition appears to have one.
    const available = { partitionErrorCode: 0, leader: 0, replicas: [], isr: [] };
    const partitionMetadata = Array.from({ length: partitionCount }, (_, partitionId) => ({
      ...available,
      partitionId,
    }));
    const message = {
      key: key instanceof Uint8Array ? Buffer.from(key) : key,
      get value() {
        return refuseField("value");
      },
      get headers() {
        return refuseField("headers");
      },
    };
    return choose({ topic, partitionMetadata, message });
  };
}

function refuseField(name: string): never {
  throw invalid(`A partitioner cannot read a message's ${name}. Set its partition when sending.`);
}
