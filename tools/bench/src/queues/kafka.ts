import { Client } from "@sordini/client";
import { startApacheKafka } from "@sordini/compat/apache-kafka";
import { kafkaClassPath } from "@sordini/compat/java";
import { cpuSecondsOf, threadCpuSecondsOf } from "../processes.ts";
import { measureThroughput, sdkContender, type Throughput } from "./throughput.ts";

/**
 * Measures the SDK on one node of Apache Kafka, which by default does not fsync. The JVM is still
 * compiling at the end of so short a run, so the CPU time of its compilers is left out.
 */
export async function measureKafka(scale: number): Promise<Throughput[]> {
  using kafka = await startApacheKafka({
    classPath: await kafkaClassPath(),
    nodeCount: 1,
    // The time of a compiler thread that has exited could not be subtracted.
    javaFlags: ["-XX:-UseDynamicNumberOfCompilerThreads"],
    settings: {
      "offsets.topic.replication.factor": "1",
      "share.coordinator.state.topic.replication.factor": "1",
      "share.coordinator.state.topic.min.isr": "1",
    },
  });
  const pid = kafka.pids[0] as number;
  const cpuSeconds = () => (cpuSecondsOf(pid) ?? Number.NaN) - threadCpuSecondsOf(pid, "Compiler");
  await using client = new Client({ bootstrap: `${kafka.address.host}:${kafka.address.port}` });
  return await measureThroughput(sdkContender(client, cpuSeconds), scale);
}
