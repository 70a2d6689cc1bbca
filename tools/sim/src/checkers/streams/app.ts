// The names and records that the simulated Streams app shares with its model.

export const appName = "meters";

export const appTopics = {
  readings: "meters-readings",
  windows: "meters-windows",
  totals: "meters-totals",
  late: "meters-late",
  /** Every result for this topic is too large. */
  alarms: "meters-alarms",
  deadLetters: "meters-dead-letters",
  repartition: "meters-accounts-repartition",
  visits: "meters-visits",
  /** A table of the pages, which changes while they are visited. */
  titles: "meters-titles",
  /** Its event time is far ahead of the visits, which it meets only in a table. */
  promotions: "meters-promotions",
  /** A table of the pages, which a visit must find updated however late it is fetched. */
  revisions: "meters-revisions",
  reports: "meters-reports",
  /** A second app counts the reports, and writes this topic. */
  digests: "meters-digests",
  pages: "meters-pages-repartition",
  sites: "meters-sites-repartition",
  tallies: "meters-tallies",
  bills: "meters-bills",
  recounts: "meters-recounts",
  audits: "meters-audits",
  renamed: "meters-renamed",
} as const;

export const repartitionTopics: readonly string[] = [
  appTopics.repartition,
  appTopics.pages,
  appTopics.sites,
];

/** The stores whose entries `model.ts` computes. */
export const modeledStores = ["chains", "counts", "totals"] as const;
export type StoreName = (typeof modeledStores)[number];

const visitStores = [
  "pages-time",
  "latest",
  "latest-updates",
  "latest-join-1",
  "views",
  "titles",
  "revisions",
  "edits",
  "edited",
  "edited-updates",
  "edited-join-1",
  "purchases",
  "sequence",
  "sites-time",
  "periods",
];
export const storeNames = [...modeledStores, ...visitStores];

/**
 * The stores that only some versions have: an aggregate before a `keyBy`, one behind it,
 * windows with a `keyBy` of their own, windows behind a `keyBy` that goes on without them, and
 * windows that the other versions have under another name. Each writes to the topic of its name.
 */
export const optionalStores = ["tallies", "bills", "recounts", "audits", "renamed"] as const;
/** A version of the app is the list of its optional stores. */
export type Version = readonly (typeof optionalStores)[number][];

export const statusTopic = `${appName}-streams-status`;

export function changelogOf(store: string): string {
  return `${appName}-${store}-changelog`;
}

/** Every topic but the metadata topic has this many partitions. */
export const appPartitions = [0, 1] as const;

/** The `max.message.bytes` of the alarms. */
export const alarmBytesMax = 200;

export const windowSettings = { sizeMs: 100, graceMs: 20 };

/** The value of an input record. Its key names a meter. */
export interface Reading {
  readonly id: number;
  readonly timeMs: number;
  readonly account: string;
  readonly amount: number;
  /** Whether the amount is repartitioned as a bigint in a map, which JSON cannot represent. */
  readonly isItemized?: boolean;
  /** The step of the topology in which this record fails. */
  readonly failsIn: "process" | "sink" | "broker" | "mapAsync" | null;
}

/** The checkers write a key that is not UTF-8 as a store does: in hex, after this character. */
export const binaryKeyPrefix = "\u{10ffff}";

/** An input value that cannot be decoded starts with this text. */
export const malformedPrefix = "malformed";

/** The state of a meter. It changes if any of the meter's records is lost or repeated. */
export interface Chain {
  readonly length: number;
  readonly lastId: number;
}

export interface ChainedReading extends Reading {
  readonly meter: string;
  readonly previous: Chain | null;
}

/** The state of an account. */
export interface Total {
  readonly count: number;
  readonly sum: number;
}

/** The value of a record in the second input, which is ordered within the grace period. */
export interface Visit {
  readonly id: number;
  readonly timeMs: number;
  /** The first letter of a page names its site. */
  readonly page: string;
  readonly isPurchase: boolean;
  /** A revision of the page that was acknowledged before the visit was sent. */
  readonly revision?: number;
}

/** The value of an update of a page's title. The updates of a partition are in time order. */
export interface Title {
  readonly timeMs: number;
  readonly text: string;
}

/** A period consists of whole windows. */
export const visitSettings = { sizeMs: 100, graceMs: 20, withinMs: 60, periodMs: 200 };

/** The time of a visit whose producer had a wrong clock. */
export const futureMs = 10_000_000_000;
/** A wrong time that is also ahead of the wall clock, so that any number of visits may have it. */
export const beyondWallClockMs = 10_000_000_000_000;

export function isAppTopic(name: string): boolean {
  return name.startsWith(`${appName}-`);
}
