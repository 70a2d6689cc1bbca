import { errorCode, isFailure } from "@sordini/base";
import type { BrokerApi } from "@sordini/broker";
import type { ConfigResource, DescribedConfig } from "@sordini/metadata";
import { type adminService, EncodedMessage, sordini, type UnaryHandler } from "@sordini/rpc";
import { needsMetadata } from "./needs-metadata.ts";
import { inTurns, refuseTwice } from "./wide-answers.ts";

const { DescribeConfigsResponse } = sordini.admin.v1;

type Resource = { readonly type: string; readonly name: string };

/** DescribeConfigs, from this broker's image and its static settings. */
export function describeConfigsHandler(
  broker: Pick<BrokerApi, "metadata" | "wide">,
): UnaryHandler<typeof adminService.describeConfigs> {
  return async ({ resources }, origin) => {
    needsMetadata(broker);
    refuseTwice(resources.map(({ type, name }) => `${type} ${JSON.stringify(name)}`));
    const entries = resources.length * entriesPerTopic;
    return inTurns({ wide: broker.wide, caller: origin.getPeer(), entries }, async (pause) => {
      const parts: Uint8Array[] = [];
      for (const resource of resources) {
        const described = describeOne(broker, resource);
        parts.push(DescribeConfigsResponse.encode({ resources: [described] }).finish());
        await pause();
      }
      return new EncodedMessage(parts);
    });
  };
}

/** About as many settings as a topic has, each with what it was given. */
const entriesPerTopic = 60;

function describeOne(broker: Pick<BrokerApi, "metadata">, { type, name }: Resource) {
  const resource = { type, name };
  const described = broker.metadata.configsOf(resource as ConfigResource);
  return isFailure(described)
    ? { resource, errorCode: errorCode(described.error), errorMessage: described.message }
    : { resource, entries: described.map(toEntry) };
}

function toEntry({ isReadOnly, synonyms, ...entry }: DescribedConfig) {
  return { ...entry, readOnly: isReadOnly, synonyms: [...synonyms] };
}
