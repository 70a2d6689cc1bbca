import type { Millis } from "@sordini/base";
import { type ConfigDefaults, type Image, serverConfigValue } from "@sordini/metadata";
import { unreachableTargetMs } from "../limits.ts";

/** The current values of the `sordini.balancer` settings. */
export interface BalancerSettings {
  readonly isAuto: boolean;
  readonly movesMax: number;
  readonly diskPercentMax: number;
  /** After this long, the replicas of a broker that is down count as lost. */
  readonly lostAfterMs: Millis;
  /** After this long, a move to a broker that is down gets another target. */
  readonly unreachableAfterMs: Millis;
}

/** Reads the settings from the metadata, or else from the controller's configuration. */
export function balancerSettingsOf(image: Image, defaults: ConfigDefaults): BalancerSettings {
  const lostAfterMs = serverConfigValue(image, "sordini.balancer.dead.broker.timeout.ms", defaults);
  return {
    isAuto: serverConfigValue(image, "sordini.balancer.mode", defaults) === "auto",
    movesMax: serverConfigValue(image, "sordini.balancer.max.concurrent.moves", defaults),
    diskPercentMax: serverConfigValue(image, "sordini.balancer.disk.max.percent", defaults),
    lostAfterMs,
    unreachableAfterMs: Math.min(lostAfterMs, unreachableTargetMs),
  };
}
