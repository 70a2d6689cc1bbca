import { Client } from "@sordini/client";
import { javaCommand } from "@sordini/toolkit/java";
import { recordsOf } from "../checks/context.ts";
import type { Result } from "../checks/run-checks.ts";
import { runToolCall, type ToolCall } from "../tools.ts";
import { createQueue } from "./checks.ts";

const tool = "kafka-share-groups.sh";
const jobs = "--group jobs --topic jobs";

/** The topic "jobs" has ten records, and the group "busy" has a member. The order matters. */
const calls: readonly ToolCall[] = [
  {
    line: `kafka-console-share-consumer.sh ${jobs} --max-messages 4`,
    prints: /value 0.*value 3$/s,
  },
  { line: `${tool} --list --state`, prints: /^(?=.*busy +Stable)(?=.*jobs +Empty)/s },
  { line: `${tool} --describe --group jobs`, prints: /jobs +jobs +0 +4 +6/ },
  { line: `${tool} --describe --group busy --members --verbose`, prints: /busy .* jobs:0/ },
  { line: `${tool} --describe --group busy --state`, prints: /Stable +1/ },
  { line: `${tool} --reset-offsets ${jobs} --to-earliest --execute`, prints: /jobs +jobs +0 +0/ },
  { line: `kafka-share-consumer-perf-test.sh ${jobs} --num-records 10`, prints: /, 10, / },
  { line: `${tool} --delete-offsets ${jobs}`, prints: /jobs +Successful/ },
  { line: `${tool} --delete --group jobs`, prints: /was successful/ },
];

/** Runs Kafka's tools for share groups. Rejects with a MissingRuntimeError without Java. */
export async function runShareTools(
  bootstrap: string,
  onResult: (result: Result) => void,
): Promise<readonly Result[]> {
  const java = await javaCommand();
  await using sordini = new Client({ bootstrap });
  const admin = sordini.admin();
  await using producer = sordini.producer();
  await createQueue({ admin, topic: "jobs" });
  await producer.sendMany("jobs", recordsOf(10));
  const queue = sordini.queue("jobs", { group: "busy" });
  const started = Promise.withResolvers<void>();
  const running = queue.run(() => started.resolve());
  await Promise.race([started.promise, running]);
  const results: Result[] = [];
  for (const call of calls) {
    const result = await runToolCall(call, { java, bootstrap });
    results.push(result);
    onResult(result);
  }
  await queue.close();
  await running;
  return results;
}
