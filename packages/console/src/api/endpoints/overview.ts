import { formatEndpoint } from "@sordini/base";
import { appsAmong, isInternalTopic, isNamedAfterApp } from "@sordini/model/internal-topics";
import * as v from "valibot";
import { query } from "../endpoint.ts";
import { rankGroups } from "../lagging-groups.ts";

// These queries are separate, so that one that is denied or slow does not hide the others.
export const overviewEndpoints = {
  "overview.health": query(v.object({}), (_, { admin }) => admin.checkHealth()),

  /** The counts leave out the internal topics. */
  "overview.size": query(v.object({}), async (_, { admin }) => {
    const [{ brokers }, all] = await Promise.all([admin.describeCluster(), admin.listTopics()]);
    const apps = appsAmong(all);
    const topics = all.filter(
      ({ name }) => !isInternalTopic(name) && !apps.some((app) => isNamedAfterApp(name, app)),
    );
    const active = brokers.filter(({ fenced }) => !fenced);
    return {
      brokers: brokers.length,
      activeBrokers: active.length,
      bootstrap: active[0] === undefined ? null : formatEndpoint(active[0]),
      topics: topics.length,
      partitions: topics.reduce((sum, { partitions }) => sum + partitions, 0),
    };
  }),

  "overview.lag": query(v.object({}), async (_, { admin }) =>
    rankGroups(await admin.summarizeGroups()),
  ),
};
