import { adviceForIgnored, groupConfigs, serverConfigs, topicConfigs } from "@sordini/configs";
import type { ConfigResource, Image } from "@sordini/metadata";
import type { ConfigReport } from "@sordini/model/health";
import type { HealthScope } from "../health-source.ts";

const definitions = {
  topic: topicConfigs,
  group: groupConfigs,
  broker: serverConfigs,
  cluster: serverConfigs,
};

/**
 * Adds a warning for each dynamic setting that Sordini ignores, although its value would change
 * Kafka's behaviour. Each key appears once, with the first resource that the caller may see.
 */
export async function withIgnoredConfigs(
  report: ConfigReport,
  { configs }: Pick<Image, "configs">,
  scope: HealthScope,
): Promise<ConfigReport> {
  const warnings = new Map<string, string>();
  for (const { resource, values } of configs.values()) {
    for (const [key, value] of values) {
      const advice = adviceForIgnored(definitions[resource.type].get(key)?.ignored, value);
      if (advice === null || warnings.has(key) || !isVisible(resource, scope)) continue;
      const owner =
        resource.type === "cluster" ? "the cluster" : `${resource.type} ${resource.name}`;
      warnings.set(key, `Ignoring ${key} (set on ${owner}): ${advice}`);
    }
    const paused = scope.pause();
    if (paused !== undefined) await paused;
  }
  if (warnings.size === 0) return report;
  return { ...report, configWarnings: [...(report.configWarnings ?? []), ...warnings.values()] };
}

function isVisible({ type, name }: ConfigResource, scope: HealthScope): boolean {
  return type === "broker" || type === "cluster" || scope.mayDescribeConfigs({ type, name });
}
