import {
  type KafkaCase,
  kafkaCases,
  shareResetOf,
  type Targets,
  variationsOfRequest,
} from "@sordini/sim/authorization";
import { apis } from "@sordini/wire";
import { baseTimeMs } from "../batches.ts";
import { createEmptyGroup, createFilledTopic, newTopic } from "../fixtures.ts";
import type { User } from "../nodes.ts";
import {
  type Acl,
  aclOperations,
  aclPermissions,
  aclTypes,
  as,
  createAcls,
} from "../security-fixtures.ts";
import type { Scenario, Session } from "../session.ts";
import { addPartitionsRequest, createProducer } from "../transaction-fixtures.ts";

// These scenarios send the requests of the authorization matrix as users who lack permissions.

type ResourceType = keyof typeof aclTypes;

const allTypes = Object.keys(aclTypes) as ResourceType[];
const namedTypes = allTypes.filter((type) => type !== "cluster");

/** The scenario "sasl" covers the APIs of a login, which do not depend on permissions. */
const cases = kafkaCases.filter(({ api }) => !/^(Sasl|ApiVersions)/.test(api.name));

/** A user without ACLs, in every version of every API. */
export const withoutAcls = asUser("no-acl", async (session, targets) => {
  for (const each of cases) {
    for (const version of each.versions) {
      await compare(session, { ...each, user: "noacls", version }, each.request(targets));
    }
  }
});

/** A user who may describe everything, and do nothing else. */
export const describeOnly = asUser("describe-only", async (session, targets) => {
  await createAcls(session, allow("viewer", "describe", allTypes));
  await compareCases(session, { user: "viewer", targets }, cases);
});

/** Users who are allowed everything, and then denied all resources or those of one type. */
export const denyOverAllow = asUser("deny-over-allow", async (session, targets) => {
  await createAcls(session, [
    ...allow("denied", "all", allTypes),
    ...deny("denied", allTypes),
    ...allow("notopics", "all", namedTypes),
    ...deny("notopics", ["topic"]),
    ...allow("nogroups", "all", namedTypes),
    ...deny("nogroups", ["group"]),
  ]);
  await compareCases(session, { user: "denied", targets }, cases);
  await compareCases(session, { user: "notopics", targets }, casesThatNeed("topic"));
  await compareCases(session, { user: "nogroups", targets }, casesThatNeed("group"));
});

/** A user who may create a topic, but not read its configs. */
export const createOnly = asUser("create-only", async (session) => {
  await createAcls(session, allow("creator", "create", ["topic"]));
  const options = { label: "creator", ...(await as(session, "creator")) };
  const topics = [newTopic(session.names.create("created"))];
  await session.compare(apis.createTopics, options, { topics });
});

/** A user without ACLs who sends invalid values, which shows what Kafka checks first (S10). */
export const invalidWithoutAcls = asUser("invalid-values", async (session, targets) => {
  for (const each of cases.filter(({ needs }) => needs.length > 0)) {
    const version = each.api.versions[1];
    for (const { label, request } of variationsOfRequest(each.request(targets))) {
      // Kafka never responds if AlterConfigs names a resource twice.
      if (each.api === apis.alterConfigs && label === "resources twice") continue;
      const name = `${each.name}, ${label}`;
      await compare(session, { ...each, name, user: "noacls", version }, request);
    }
  }
});

function asUser(
  name: string,
  run: (session: Session, targets: Targets) => Promise<void>,
): Scenario {
  return {
    name: `authorization-${name}`,
    isSecure: true,
    run: async (session) => run(session, await createTargets(session)),
  };
}

async function createTargets(session: Session): Promise<Targets> {
  const topic = await createFilledTopic(session);
  const producer = await createProducer(session, 1);
  await session.send(apis.addPartitionsToTxn, addPartitionsRequest(producer, topic));
  const targets = {
    ...producer,
    topic: topic.name,
    topicId: topic.topicId,
    unusedName: session.names.create("unused"),
    groupId: await createEmptyGroup(session, topic),
    shareGroupId: session.names.create("queue"),
    timestampMs: baseTimeMs,
  };
  await session.send(apis.alterShareGroupOffsets, shareResetOf(targets));
  return targets;
}

/** Sends each case in its oldest and its newest version. */
async function compareCases(
  session: Session,
  { user, targets }: { readonly user: User; readonly targets: Targets },
  chosen: readonly KafkaCase[],
): Promise<void> {
  for (const each of chosen) {
    for (const version of new Set([Math.min(...each.versions), Math.max(...each.versions)])) {
      await compare(session, { ...each, user, version }, each.request(targets));
    }
  }
}

async function compare(
  session: Session,
  { api, name, user, version }: KafkaCase & { readonly user: User; readonly version: number },
  request: object,
): Promise<void> {
  const label = `${user}${name.slice(api.name.length)}`;
  await session.compare(api, { label, version, ...(await as(session, user)) }, request as never);
}

function casesThatNeed(type: ResourceType): KafkaCase[] {
  return cases.filter(({ needs }) => needs.some(({ anyOf }) => anyOf[0].type === type));
}

function allow(
  user: User,
  operation: keyof typeof aclOperations,
  types: readonly ResourceType[],
): Acl[] {
  return types.map((type) => ({
    resourceType: aclTypes[type],
    resourceName: type === "cluster" ? "kafka-cluster" : "*",
    principal: `User:${user}`,
    host: "*",
    operation: aclOperations[operation],
    permissionType: aclPermissions.allow,
  }));
}

function deny(user: User, types: readonly ResourceType[]): Acl[] {
  return allow(user, "all", types).map((acl) => ({ ...acl, permissionType: aclPermissions.deny }));
}
