import { type Failure, failure, isFailure, quoted, quotedLengthMax } from "@sordini/base";
import {
  type EventSubject,
  type EventType,
  eventTypes,
  type RecordedEvent,
  restrictEvent,
} from "@sordini/model";
import { clusterResource, groupResource, topicResource } from "@sordini/metadata";
import type { CollectedEvents, CollectRequest } from "../controller/event-collector.ts";
import type { Permissions } from "./authorizer.ts";
import { operation } from "./operation.ts";

export interface ListEventsRequest extends CollectRequest, EventSubject {
  /** Types such as "isr.shrunk", or their first words such as "isr". Empty selects all. */
  readonly types: readonly string[];
}

/**
 * Lists the recent events of the cluster. It needs Describe on the cluster, and omits the topics
 * and groups that the caller may not describe. Returns INVALID_REQUEST for an unknown node or type.
 * A node that cannot be reached only has an error in `nodes`.
 */
export const listEvents = operation<ListEventsRequest, CollectedEvents>({
  authorize: (request, permissions) =>
    permissions.check("describe", clusterResource) ?? {
      request,
      amend: ({ events, nodes }) => ({
        events: events.flatMap((event) => visiblePartOf(event, permissions) ?? []),
        nodes,
      }),
    },
  cost: "query",
  async handle(request, { core }) {
    const types = resolveTypes(request.types);
    if (isFailure<ReadonlySet<EventType>>(types)) return types;
    const collected = await core.eventCollector.collect(request);
    if (isFailure<CollectedEvents>(collected)) return collected;
    const isSelected = ({ topic, group }: EventSubject): boolean =>
      (request.topic === undefined || request.topic === topic) &&
      (request.group === undefined || request.group === group);
    const events = collected.events
      .filter(({ type }) => types.has(type))
      .flatMap((event) => restrictEvent(event, isSelected) ?? []);
    return { events, nodes: collected.nodes };
  },
});

function resolveTypes(names: readonly string[]): ReadonlySet<EventType> | Failure {
  const all = Object.keys(eventTypes) as EventType[];
  const selected = new Set(names.length === 0 ? all : []);
  for (const name of new Set(names)) {
    const matching = all.filter((type) => type === name || type.startsWith(`${name}.`));
    if (matching.length === 0) {
      const message = `Unknown event type ${quoted(name)}; the types are ${all.join(", ")}`;
      return failure("INVALID_REQUEST", message);
    }
    for (const type of matching) selected.add(type);
  }
  return selected;
}

function visiblePartOf(event: RecordedEvent, permissions: Permissions): RecordedEvent | null {
  // These events contain the values of settings.
  const needed = event.type === "config.changed" ? "describeConfigs" : "describe";
  return restrictEvent(event, ({ topic, group }) => {
    if (topic !== undefined && !permissions.allows(needed, topicResource(topic))) return false;
    if (group === undefined) {
      return topic !== undefined || permissions.allows(needed, clusterResource);
    }
    // The ACLs cannot be applied to a name that has been shortened.
    return group.length <= quotedLengthMax && permissions.allows(needed, groupResource(group));
  });
}
