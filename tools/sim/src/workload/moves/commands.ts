import type { NodeId } from "@sordini/base";
import type { AdminCommand, BrokerMode } from "@sordini/metadata";

export const submitMs = 800;
export const throttleKey = "sordini.reassignment.throttled.rate";
export const balancerModeKey = "sordini.balancer.mode";

export function setBrokerMode(brokerId: NodeId, mode: BrokerMode): AdminCommand {
  return { kind: "setBrokerMode", brokerId, mode, validateOnly: false };
}

export function setClusterConfig(key: string, value: string): AdminCommand {
  const changes = [{ resource: { type: "cluster", name: "" } as const, key, value }];
  return { kind: "alterConfigs", changes, validateOnly: false };
}
