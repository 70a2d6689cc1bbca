import { type ConfigResource, ignoredConfigsOf, type Image } from "@sordini/metadata";
import type { ConfigReport } from "@sordini/model/health";
import type { HealthScope } from "../ports/health-source.ts";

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
  for (const each of configs.values()) {
    const { resource } = each;
    for (const { key, advice } of ignoredConfigsOf(each)) {
      if (warnings.has(key) || !isVisible(resource, scope)) continue;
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
