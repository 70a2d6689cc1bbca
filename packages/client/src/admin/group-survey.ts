import { lagService, type ReceivedResponseOf } from "@sordini/rpc";
import { inChunks } from "../cluster/chunks.ts";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import { errorOf, SordiniError } from "../errors.ts";
import { concurrentGroupsMax, surveyCallMs, surveyRetryMs } from "../limits.ts";
import type { GroupFilter, GroupListing } from "../types/group-admin.ts";
import type { GroupSummaries, LagSummary } from "../types/health-admin.ts";
import { type Backlog, measureBacklogs } from "./backlogs.ts";
import { commitAgeOf, type StoredOffset } from "./group-lag.ts";
import { type CoordinatedGroups, listGroupsByCoordinator } from "./groups.ts";
import { settled } from "./items.ts";

type Progress = ReceivedResponseOf<typeof lagService.describeGroupProgress>["groups"][number];

/** The groups of a cluster, as far as they could be read within a few seconds. */
export interface GroupSurvey {
  readonly groups: readonly SurveyedGroup[];
  /** Why groups may be missing, or null. */
  readonly listError: SordiniError | null;
  readonly backlogOf: (commit: StoredOffset) => Backlog;
}

export interface SurveyedGroup {
  readonly listing: GroupListing;
  readonly members: number | SordiniError;
  readonly commits: readonly StoredOffset[] | SordiniError;
}

/** See `HealthAdmin.summarizeGroups`. */
export async function summarizeGroups(
  context: LeadersContext,
  filter: GroupFilter,
): Promise<GroupSummaries> {
  const { groups, listError, backlogOf } = await surveyGroups(context, filter);
  const warnings = new Warnings();
  warnings.add("Some groups may be missing", listError);
  const summaries = groups.map(({ listing, members, commits }) => {
    const known = warnings.valueOr(commits, lagUnknown) ?? [];
    const backlogs = known.map(backlogOf);
    for (const { error } of backlogs) warnings.add(lagUnknown, error);
    const committedAtMs = known.reduce((latest, each) => Math.max(latest, each.committedAtMs), 0);
    return {
      ...listing,
      members: warnings.valueOr(members, "The members of some groups are unknown"),
      ...totalLag(backlogs),
      commitAgeMs: commitAgeOf(context, committedAtMs),
    };
  });
  return { groups: summaries, complete: listError === null, warnings: warnings.sentences };
}

const lagUnknown = "The lag of some groups is unknown";

/** Reads the members, the offsets and the backlogs of all groups in a few requests per broker. */
export async function surveyGroups(
  patient: LeadersContext,
  filter: GroupFilter,
): Promise<GroupSurvey> {
  const context = { ...patient, retryMs: surveyRetryMs };
  const { lists, error } = await listGroupsByCoordinator(context, filter);
  const described = lists.map((list) => describeAll(context, list));
  const groups = (await Promise.all(described))
    .flat()
    .sort((a, b) => (a.listing.group < b.listing.group ? -1 : 1));
  const commits = groups.flatMap((each) =>
    each.commits instanceof SordiniError ? [] : each.commits,
  );
  return { groups, listError: error, backlogOf: await measureBacklogs(context, commits) };
}

async function describeAll(
  { brokers }: LeadersContext,
  { coordinator, groups: listings }: CoordinatedGroups,
): Promise<SurveyedGroup[]> {
  if (listings.length === 0) return [];
  // After one failure the coordinator is not asked again, or a frozen one would cost minutes.
  let failure: SordiniError | null = null;
  return inChunks(listings, concurrentGroupsMax, async (chunk) => {
    if (failure === null) {
      const request = { groupIds: chunk.map(({ group }) => group) };
      const call = { method: lagService.describeGroupProgress, request, ms: surveyCallMs };
      const response = await settled("groups", brokers.callAtLeader(coordinator, call));
      if (response.error === null) {
        return chunk.map((each, index) =>
          toSurveyed(each, response.value.groups[index] as Progress),
        );
      }
      failure = response.error;
    }
    const error = failure;
    return chunk.map((listing): SurveyedGroup => ({ listing, members: error, commits: error }));
  });
}

function toSurveyed(listing: GroupListing, { description, committed }: Progress): SurveyedGroup {
  const errorIn = (part: { errorCode: number; errorMessage: string } | null) =>
    part === null || part.errorCode === 0 ? null : errorOf(part.errorCode, part.errorMessage);
  return {
    listing,
    members: errorIn(description) ?? description?.members.length ?? 0,
    commits: errorIn(committed) ?? committed?.offsets.filter(({ offset }) => offset >= 0) ?? [],
  };
}

/** Adds up the lag of partitions. A total is unknown if any part is, since it would be too low. */
export function totalLag(backlogs: readonly Backlog[]): LagSummary {
  return {
    lag: combine(
      backlogs.map(({ lag }) => lag),
      (a, b) => a + b,
    ),
    lagMs: combine(
      backlogs.map(({ lagMs }) => lagMs),
      (a, b) => Math.max(a, b),
    ),
  };
}

/** Reduces the values to one. Returns null if there are none, or if any of them is null. */
export function combine(
  values: readonly (number | null)[],
  reduce: (a: number, b: number) => number,
): number | null {
  const known = values.filter((value) => value !== null);
  return known.length === 0 || known.length < values.length ? null : known.reduce(reduce);
}

/** Collects the reasons for missing values, and keeps only the first error of each kind. */
export class Warnings {
  readonly #sentences = new Map<string, string>();

  get sentences(): string[] {
    return [...this.#sentences.values()];
  }

  add(consequence: string, error: SordiniError | null): void {
    const key = `${consequence} ${error?.code}`;
    if (error === null || this.#sentences.has(key)) return;
    this.#sentences.set(key, `${consequence}: ${error.message}`);
  }

  /** Returns the value, or null if it is an error, which is then recorded. */
  valueOr<T>(value: T | SordiniError, consequence: string): T | null {
    if (!(value instanceof SordiniError)) return value;
    this.add(consequence, value);
    return null;
  }
}
