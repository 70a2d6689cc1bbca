import { appsAmong } from "@sordini/model/internal-topics";
import {
  checkAddedPartitions,
  checkDeletedTopics,
  findApp,
  findAppTopics,
  inspectApp,
  listApps,
  StreamsError,
} from "@sordini/streams/tools";
import * as v from "valibot";
import { query } from "../endpoint.ts";
import { EndpointError } from "../failures.ts";
import { lookUpInStore } from "../messages/store-lookup.ts";
import { content, inspectionOf } from "./messages.ts";

const ofApp = v.object({ app: v.string() });

export const appEndpoints = {
  "apps.ownsGroup": query(
    v.object({ group: v.string() }),
    async ({ group }, { admin }) => (await findApp(admin, [group])) !== undefined,
  ),

  "apps.list": query(v.object({}), (_, { client }) => listApps(client)),

  "apps.describe": query(ofApp, ({ app }, call) => {
    const options = { signal: call.signal, analyze: inspectionOf(call, null).analyzeApp };
    return inspectApp(call.client, app, options).catch(explain);
  }),

  "apps.lookUp": query(
    v.object({ ...ofApp.entries, store: v.string(), key: content }),
    (input, call) =>
      lookUpInStore(call, (topic) => inspectionOf(call, topic), input).catch(explain),
  ),

  /** Returns a pair of topic and app for each of `topics` that is an internal topic of an app. */
  "apps.ofTopics": query(
    v.object({ topics: v.optional(v.pipe(v.array(v.string()), v.maxLength(100))) }),
    async (input, { client, admin }) => {
      const listing = await admin.listTopics();
      const topics = input.topics ?? listing.map(({ name }) => name);
      return [...(await findAppTopics(client, { apps: appsAmong(listing), topics }))];
    },
  ),

  "apps.previewAddPartitions": query(v.object({ topic: v.string() }), ({ topic }, { client }) =>
    checkAddedPartitions(client, topic),
  ),

  "apps.previewDeleteTopic": query(v.object({ topic: v.string() }), ({ topic }, { client }) =>
    checkDeletedTopics(client, [topic]),
  ),
};

function explain(error: unknown): never {
  if (!(error instanceof StreamsError)) throw error;
  const { code, message } = error;
  throw new EndpointError(message, { status: code === "MISSING_TOPIC" ? 404 : 409, code });
}
