import { formatEndpoint } from "@sordini/base";
import { appsAmong, isInternalTopic, isNamedAfterApp } from "@sordini/model/internal-topics";
import { isLongOpen } from "@sordini/model/stuck";
import * as v from "valibot";
import { readClusterState } from "../cluster-state.ts";
import { query } from "../endpoint.ts";
import { withAge } from "./cluster.ts";

// These queries are separate, so that one that is denied or slow does not hide the others.
export const overviewEndpoints = {
  "overview.health": query(v.object({}), (_, { admin }) => admin.checkHealth()),

  /** Lists the transactions that have been holding back consumers, oldest first. */
  "overview.transactions": query(v.object({}), async (_, { admin }) => {
    const states = ["Ongoing", "PrepareCommit", "PrepareAbort"] as const;
    const { transactions, warnings } = await admin.surveyTransactions({ states });
    const open = transactions.map(withAge).flatMap(({ transactionalId, ageMs, partitions }) => {
      if (ageMs === null || !isLongOpen(ageMs)) return [];
      return { transactionalId, ageMs, partitionCount: partitions.length };
    });
    return { open: open.sort((a, b) => b.ageMs - a.ageMs), warnings };
  }),

  /** The counts leave out the internal topics. */
  "overview.size": query(v.object({}), async (_, { admin }) => {
    const [{ brokers }, all] = await Promise.all([readClusterState(admin), admin.listTopics()]);
    const apps = appsAmong(all);
    const topics = all.filter(
      ({ name }) => !isInternalTopic(name) && !apps.some((app) => isNamedAfterApp(name, app)),
    );
    const active = brokers.filter(({ isUp }) => isUp);
    return {
      brokers: brokers.length,
      activeBrokers: active.length,
      bootstrap: active[0] === undefined ? null : formatEndpoint(active[0]),
      topics: topics.length,
      partitions: topics.reduce((sum, { partitions }) => sum + partitions, 0),
    };
  }),
};
