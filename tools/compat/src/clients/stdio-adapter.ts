import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { type Adapter, type Questions, UnsupportedError, type Verb } from "../adapter.ts";

/** What an adapter in another language answers: a line of JSON for each line that it is given. */
interface Line {
  readonly answer?: unknown;
  readonly error?: string;
  /** The library cannot do it. */
  readonly unsupported?: string;
}

/**
 * An adapter that is a program. It reads `{ "do": "produce", ... }` from its standard input, a line
 * at a time, and writes `{ "answer": ... }`, `{ "error": "..." }` or `{ "unsupported": "..." }`.
 */
export function openPiped(command: readonly string[], bootstrap: string): Adapter {
  const [program = "", ...words] = command;
  const child = spawn(program, [...words, bootstrap], { stdio: ["pipe", "pipe", "pipe"] });
  const lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
  let complaints = "";
  child.stderr.on("data", (chunk: Buffer) => {
    complaints = (complaints + chunk.toString()).slice(-complaintsMax);
  });
  child.on("error", (error) => (complaints += error.message));
  child.stdin.on("error", () => undefined); // It ended: the missing answer says so.

  const ask = async <V extends Verb>(verb: V, asked: Questions[V]["asks"]) => {
    child.stdin.write(`${JSON.stringify({ do: verb, ...asked })}\n`);
    const { done, value } = await lines.next();
    if (done === true) throw new Error(`the adapter ended: ${complaints}`);
    const { answer, error, unsupported } = JSON.parse(value) as Line;
    if (unsupported !== undefined) throw new UnsupportedError(unsupported);
    if (error !== undefined) throw new Error(error);
    return answer as Questions[V]["answers"];
  };
  const verbs = Object.keys(allVerbs) as Verb[];
  return {
    ...(Object.fromEntries(
      verbs.map((verb) => [verb, (asked: never) => ask(verb, asked)]),
    ) as Partial<Adapter>),
    close: () =>
      new Promise((resolve) => {
        if (child.exitCode !== null || child.signalCode !== null) resolve();
        child.once("close", () => resolve());
        child.stdin.end();
        // A library whose join has failed may go on with its heartbeats for ever.
        setTimeout(() => child.kill("SIGKILL"), closeMsMax).unref();
      }),
    kill: () => void child.kill("SIGKILL"),
  };
}

const complaintsMax = 2_000;
const closeMsMax = 60_000;

const allVerbs: Readonly<Record<Verb, true>> = {
   produce: true, read: true, offsets: true, createTopic: true, deleteTopic: true,
   addPartitions: true, countPartitions: true, deleteRecords: true, setConfig: true,
   getConfig: true, listBrokers: true, join: true, progress: true, commit: true, lag: true,
};
