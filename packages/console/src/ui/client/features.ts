// The pages hide what the cluster lacks. A broker's own console has every feature.

import type { View } from "../routing/links.ts";
import { session } from "./session.ts";

/** Whether the cluster has Sordini's additions to Kafka, such as events and the balancer. */
export function isSordini(): boolean {
  return session.value?.cluster?.isSordini ?? true;
}

export function hasSchemaRegistry(): boolean {
  return session.value?.cluster?.hasSchemaRegistry ?? true;
}

const requirements: Partial<Record<View, () => boolean>> = {
  events: isSordini,
  backups: isSordini,
  connections: isSordini,
  schemas: hasSchemaRegistry,
  topicSchema: hasSchemaRegistry,
  subject: hasSchemaRegistry,
};

export function hasView(view: View): boolean {
  return requirements[view]?.() ?? true;
}
