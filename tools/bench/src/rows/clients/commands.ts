import { Client, type ConsumedRecord, string } from "@sordini/client";
import { ownCpuSeconds } from "../../measuring/processes.ts";
import { type Bench, ownSide, type Row } from "../../measuring/row.ts";
import { type Contender, takeTurns, totalOf } from "../../measuring/turns.ts";
import { startSordini } from "../../systems/clusters.ts";

const plainSide = "Plain sends and reads";
const targets = { [plainSide]: 1.3 };
const command = { key: "account", value: "x".repeat(100) };

interface Turn {
  readonly commands: number;
  readonly seconds: number;
  readonly cpuSeconds: number;
}

/** The CPU time is that of the caller and the responder, without the broker. */
export const commandsRow: Row = {
  name: "commands",
  title: "A command and its answer, one at a time",
  groups: [],
  metrics: {
    roundTripMs: { label: "round trip", unit: "ms", better: "lower", targets },
    cpuUs: { unit: "CPU µs/command", better: "lower", targets },
  },
  seconds: ({ settings }) => 5 + 2 * (settings.leadInSeconds + settings.seconds),
  measure,
};

async function measure({ settings }: Bench) {
  await using cluster = await startSordini({ brokers: 1 });
  await using caller = new Client({ bootstrap: cluster.bootstrap });
  const requested = await respond(cluster.client, "requested");
  const request = () => caller.request(requested.commands, command, { answers: requested.answers });
  const plain = await respond(cluster.client, "plain");
  const producer = caller.producer();
  const answers = caller.consumer({ from: "earliest" }).subscribe(plain.answers);
  const sendAndRead = async () => {
    const [, read] = await Promise.all([producer.send(plain.commands, command), answers.next()]);
    return read.value as ConsumedRecord<string, string>;
  };
  const contenders = [
    await contenderOf(ownSide, request),
    await contenderOf(plainSide, sendAndRead),
  ];
  return await takeTurns(contenders, {
    ...settings,
    figuresOf: (turns) => ({
      roundTripMs: (1e3 * totalOf(turns, "seconds")) / totalOf(turns, "commands"),
      cpuUs: (1e6 * totalOf(turns, "cpuSeconds")) / totalOf(turns, "commands"),
    }),
  });
}

/** Creates two topics, and answers each command with its own value until the client is closed. */
async function respond(client: Client, name: string) {
  const commands = { name, key: string, value: string };
  const answers = { ...commands, name: `${name}-answers` };
  await client.admin().createTopics([{ name }, { name: answers.name }]);
  const producer = client.producer();
  void client
    .consumer({ group: name })
    .run(commands, ({ key, value, headers }) => producer.send(answers, { key, value, headers }));
  return { commands, answers };
}

async function contenderOf(
  side: string,
  call: () => Promise<{ readonly value: string | null }>,
): Promise<Contender<Turn>> {
  await call(); // The first answer waits for the responder to join its group.
  const turn = async (seconds: number): Promise<Turn> => {
    const [startMs, startCpuSeconds] = [performance.now(), ownCpuSeconds()];
    let commands = 0;
    do {
      if ((await call()).value !== command.value) throw new Error(`${side} got a wrong answer`);
      commands++;
    } while (performance.now() - startMs < 1e3 * seconds);
    const cpuSeconds = ownCpuSeconds() - startCpuSeconds;
    return { commands, seconds: (performance.now() - startMs) / 1e3, cpuSeconds };
  };
  return { side, turn };
}
