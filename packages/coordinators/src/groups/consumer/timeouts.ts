import type { Millis } from "@sordini/base";
import { groupConfigValue } from "@sordini/metadata";
import type { Draft } from "../draft.ts";

/** Returns the session timeout from the group's config, or else from the broker's settings. */
export function sessionTimeoutMsOf({ groupId, context }: Draft): Millis {
  const own = groupConfigValue(context.cluster, { groupId, key: "consumer.session.timeout.ms" });
  return own ?? context.settings.consumerSessionTimeoutMs;
}

/** Like `sessionTimeoutMsOf`, for a copartitioned member's first heartbeat after a failover. */
export function takeOverSessionMsOf({ groupId, context }: Draft): Millis {
  const own = groupConfigValue(context.cluster, { groupId, key: "consumer.session.timeout.ms" });
  return own ?? context.settings.takeOverSessionMs;
}

/** Returns the heartbeat interval from the group's config, or else from the broker's settings. */
export function heartbeatIntervalMsOf({ groupId, context }: Draft): Millis {
  const own = groupConfigValue(context.cluster, { groupId, key: "consumer.heartbeat.interval.ms" });
  return own ?? context.settings.consumerHeartbeatIntervalMs;
}
