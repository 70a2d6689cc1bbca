import { type Scenario, sortLines } from "../scenario.ts";

const producer = "kafka-console-producer.sh";
const consumer = "kafka-console-consumer.sh";
const processed = /Processed a total of \d+ messages/;
const serialization = "org.apache.kafka.common.serialization";
const groupSettings = {
  "offsets.topic.num.partitions": "1",
  "group.initial.rebalance.delay.ms": "0",
};

const printAll = ["timestamp", "partition", "offset", "epoch", "headers", "key"]
  .map((column) => `--formatter-property print.${column}=true`)
  .join(" ");

/** The producer's steps print nothing, so the consumer's steps show what they have stored. */
export const consoleProducer: Scenario = {
  name: "console-producer",
  cluster: { brokers: 1, settings: groupSettings },
  async prepare({ client }) {
    await client.admin().createTopics([{ name: "keyed", partitions: 3 }]);
  },
  steps: [
    {
      line: `${producer} --topic created --reader-config FILE --compression-codec --sync`,
      files: { FILE: "parse.key=true\nparse.headers=true\nnull.marker=NULL\nignore.error=true" },
      stdin: "a:1,b:NULL,\tk\tv\tw\r\nNULL\tNULL\tNULL\nplain é\r\n\nbare\tonly\rlast",
    },
    {
      line:
        `${consumer} --topic created --partition 0 --offset earliest ` +
        `--max-messages 6 ${printAll}`,
      normalize: (stdout) => stdout.replaceAll(/(?<=CreateTime:)\d+/g, "TIME"),
      stderr: processed,
    },
    {
      line:
        `${producer} --topic keyed --property parse.key=true ` +
        `--property key.separator=: --producer-property acks=1`,
      stdin: "SFO:1\nLAX:2\nJFK:3\nORD:4\n:5\nno separator\nSEA:6\n",
      stderr: /No key separator.*/,
    },
    {
      line:
        `${consumer} --include 'key.*' --from-beginning --max-messages 5 ` +
        `--property print.key=true --property print.partition=true ` +
        `--property key.separator=-`,
      normalize: sortLines,
      stderr: processed,
    },
  ],
};

export const consoleConsumer: Scenario = {
  name: "console-consumer",
  cluster: { brokers: 1, settings: groupSettings },
  async prepare({ client }) {
    await client.admin().createTopics([{ name: "words" }, { name: "numbers" }]);
    const words = ["one", "two", "three", "four", "five"].map((value) => ({ value }));
    await client.producer().sendMany("words", words);
    const numbers = [12, 0.1, -1.5e-4, 1e7].map((number, index) => {
      const [key, value] = [Buffer.alloc(8), Buffer.alloc(8)];
      key.writeBigInt64BE(BigInt(-index) << 60n);
      value.writeDoubleBE(number);
      return { key, value };
    });
    await client.producer().sendMany("numbers", [{ value: "too short" }, ...numbers]);
  },
  steps: [
    {
      line: `${consumer} --topic words --group reader --from-beginning --max-messages 2`,
      stderr: processed,
    },
    {
      line: `${consumer} --topic words --consumer-property group.id=reader --max-messages 3`,
      stderr: processed,
    },
    {
      line: `${consumer} --topic words --partition 0 --offset 5 --timeout-ms 200`,
      stderr: processed,
    },
    {
      line:
        `${consumer} --topic numbers --partition 0 --from-beginning --max-messages 5 ` +
        `--skip-message-on-error --formatter-property print.key=true ` +
        `--key-deserializer ${serialization}.LongDeserializer ` +
        `--value-deserializer ${serialization}.DoubleDeserializer`,
      stderr: processed,
    },
  ],
};
