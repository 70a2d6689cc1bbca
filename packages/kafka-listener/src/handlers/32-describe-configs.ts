import { runInTimeSlices } from "@sordini/broker";
import { isFailure } from "@sordini/base";
import { checkTopicName, type DescribedConfig } from "@sordini/metadata";
import { apis, type RequestOf } from "@sordini/wire";
import { ClosingError } from "../connections/closing-error.ts";
import { toConfigEntry, topicResource, toResource } from "../translate/configs.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { type Context, handler } from "./handler.ts";

type Request = RequestOf<typeof apis.describeConfigs>;
type Resource = Request["resources"][number];

/**
 * DescribeConfigs v1-4: every setting in force, where it comes from, and what it does in words. A
 * broker answers for itself only; clients know that.
 */
export const describeConfigs = handler({
  api: apis.describeConfigs,
  versions: [1, 4],
  async handle(request, { broker, caller }) {
    const question = {
      caller: caller.address,
      entries: request.resources.length * entriesPerResource,
    };
    const results = await runInTimeSlices(broker.wide, question, async (pause) => {
      const described: ReturnType<typeof toResult>[] = [];
      for (const resource of request.resources) {
        described.push(toResult(resource, request, broker));
        await pause();
      }
      return described;
    });
    if (isFailure<ReturnType<typeof toResult>[]>(results)) throw new ClosingError(results.message);
    return { results };
  },
});

/** About as many settings as a topic has. */
const entriesPerResource = 30;

function toResult(resource: Resource, request: Request, broker: Context["broker"]) {
  const { resourceType, resourceName, configurationKeys: keys } = resource;
  const illegalName = resourceType === topicResource ? checkTopicName(resourceName) : null;
  const described = illegalName ?? broker.metadata.configsOf(toResource(resource));
  const found = isFailure<readonly DescribedConfig[]>(described) ? [] : described;
  const wantsAll = keys === null || keys.length === 0;
  const asked = found.filter(({ key }) => wantsAll || keys.includes(key));
  return {
    ...{ ...outcomeOf(described), resourceType, resourceName },
    configs: asked.map(toConfigEntry).map(({ synonyms, documentation, ...entry }) => ({
      ...entry,
      synonyms: request.includeSynonyms ? synonyms : [],
      documentation: request.includeDocumentation ? documentation : null,
    })),
  };
}
