import { json, string } from "@sordini/client";
import { topology, tumbling } from "@sordini/streams";
import { planOf } from "@sordini/streams/internal";
import { appName, appTopics, visitSettings } from "../../checkers/streams/app.ts";
import type { SideAppOptions } from "./side-app.ts";

const { sizeMs, graceMs } = visitSettings;

const digest = topology(`${appName}-digest`, ({ stream }) => {
  stream({ name: appTopics.reports, key: string, value: string })
    .window(tumbling({ sizeMs, graceMs }))
    .count("reports")
    .closed()
    .map((count, _key, { endMs }) => ({ endMs, count }))
    .to({ name: appTopics.digests, key: string, value: json<object>() });
});

/** The one instance of the app that `checkers/streams/digests.ts` describes. */
export const digestApp: SideAppOptions = { instanceId: "only", planFor: () => planOf(digest) };
