import type { ConfigType } from "./config-types.ts";
import type { IgnoredImpact } from "./ignored-impact.ts";

export interface ServerSetting<T = unknown> {
  readonly type: ConfigType<T>;
  /** The default value, or null if the setting has none. */
  readonly defaultValue: string | null;
  readonly doc: string;
  /** Other keys for the same setting, in order of precedence. */
  readonly aliases?: readonly ConfigAlias[];
}

/**
 * A read-only setting needs a restart. The others can be changed at run time and take effect
 * immediately: cluster-wide ones for all brokers, and per-broker ones also for a single broker.
 */
export type UpdateMode = "read-only" | "cluster-wide" | "per-broker";

export interface ConfigDefinition extends ServerSetting {
  readonly key: string;
  readonly update: UpdateMode;
  /** Set if the setting is accepted for compatibility with Kafka and has no effect. */
  readonly ignored?: IgnoredImpact | undefined;
}

export interface ConfigAlias {
  readonly key: string;
  /** The factor that converts the alias's value, an int, to the unit of the main key. */
  readonly factor?: number;
  /**
   * The default, in the alias's unit, if Kafka reports it under this key instead of the main key.
   */
  readonly defaultValue?: string;
  /** The alias is only another name for the key, so the two may not be given different values. */
  readonly mustAgree?: boolean;
}

/** Defines a setting that can be changed at run time, for all brokers at once. */
export function clusterWide<T, F extends string>(
  defaultValue: F,
  rest: { readonly type: ConfigType<T>; readonly doc: string },
): typeof rest & { readonly update: "cluster-wide"; readonly defaultValue: F } {
  return { update: "cluster-wide", defaultValue, ...rest };
}
