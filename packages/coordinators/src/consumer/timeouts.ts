import type { Millis } from "@sordini/base";
import { groupConfigValue } from "@sordini/metadata";
import type { Draft } from "../draft.ts";

/** The session timeout of the draft's consumer group: its group config, or else the broker's. */
export function sessionTimeoutMsOf({ groupId, context }: Draft): Millis {
  const own = groupConfigValue(context.cluster, { groupId, key: "consumer.session.timeout.ms" });
  return own ?? context.settings.consumerSessionTimeoutMs;
}

/** The heartbeat interval of the draft's consumer group: its group config, or else the broker's. */
export function heartbeatIntervalMsOf({ groupId, context }: Draft): Millis {
  const own = groupConfigValue(context.cluster, { groupId, key: "consumer.heartbeat.interval.ms" });
  return own ?? context.settings.consumerHeartbeatIntervalMs;
}
