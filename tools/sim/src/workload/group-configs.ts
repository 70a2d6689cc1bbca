import type { AdminCommand } from "@sordini/metadata";
import type { Chance } from "@sordini/toolkit/chance";
import { sessionMs } from "../cluster/shape.ts";

/**
 * Sets or removes the timeouts of a consumer group while its members run. The session never becomes
 * shorter than `sessionMs`, on which the simulated members rely.
 */
export function groupConfigCommand(chance: Chance): AdminCommand {
  const resource = { type: "group", name: chance.pick(["group-0", "group-1"]) } as const;
  const values = chance.pick([
    { session: null, heartbeat: null },
    { session: `${sessionMs}`, heartbeat: "100" },
    { session: `${sessionMs + 300}`, heartbeat: "400" },
  ]);
  const changes = [
    { resource, key: "consumer.session.timeout.ms", value: values.session },
    { resource, key: "consumer.heartbeat.interval.ms", value: values.heartbeat },
  ];
  return { kind: "alterConfigs", changes, validateOnly: false };
}
