import type { BrokerApi } from "@sordini/broker";
import type { adminService, UnaryHandler } from "@sordini/rpc";
import { callersBy } from "./callers.ts";
import { needsMetadata } from "./needs-metadata.ts";
import { inTurns } from "./wide-answers.ts";

/** Which replicas lie where on this broker's disks. Logs of deleted topics are left out. */
export function describeLogDirsHandler(
  broker: BrokerApi,
  listener: string,
): UnaryHandler<typeof adminService.describeLogDirs> {
  const callerOf = callersBy(listener);
  return async (_, origin) => {
    needsMetadata(broker);
    const directories = await broker.describeDirectories(callerOf(origin));
    const entries = directories.reduce((sum, { logs }) => sum + logs.length, 0);
    return inTurns({ wide: broker.wide, caller: origin.getPeer(), entries }, async () => ({
      logDirs: directories.map(({ path, isOnline, space, logs }) => ({
        path,
        online: isOnline,
        ...space,
        replicas: logs.flatMap(({ topicId, partition, sizeBytes }) => {
          const topic = broker.metadata.topicName(topicId);
          return topic === undefined ? [] : [{ topic, partition, sizeBytes }];
        }),
      })),
    }));
  };
}
