import type { GroupSummaries } from "@sordini/client";
import {
  compareProblems,
  isCaughtUp,
  isLagPartial,
  needsAttention,
} from "@sordini/model/group-progress";

const stuckGroupsMax = 10;
const laggingGroupsMax = 5;
const uncheckedGroupsMax = 5;

/** Chooses the groups for the overview. The stuck ones have their own list, which comes first. */
export function rankGroups({ groups, complete, warnings }: GroupSummaries) {
  const stuck = groups
    .flatMap(({ group, problems }) => {
      const problem = problems.find(needsAttention);
      return problem === undefined ? [] : [{ group, problem }];
    })
    .sort((a, b) => compareProblems(a.problem, b.problem));
  const unchecked = groups
    .filter(({ isChecked, problems }) => !isChecked && !problems.some(needsAttention))
    .map(({ group }) => group);
  const worst = groups
    .filter((each) => each.lag !== null && !isCaughtUp(each))
    .sort(
      (a, b) =>
        Number(a.members === 0) - Number(b.members === 0) ||
        (b.lagMs ?? 0) - (a.lagMs ?? 0) ||
        (b.lag ?? 0) - (a.lag ?? 0),
    );
  return {
    /** Null if groups may be missing. */
    groups: complete ? groups.length : null,
    stuck: stuck.slice(0, stuckGroupsMax),
    stuckCount: stuck.length,
    /** The other groups that may be stuck, because an offset or an age is unknown. */
    unchecked: unchecked.slice(0, uncheckedGroupsMax),
    uncheckedCount: unchecked.length,
    worst: worst.slice(0, laggingGroupsMax),
    /** Whether a group has records in a partition without a commit, which its lag leaves out. */
    hasUncounted: groups.some(({ problems }) => isLagPartial(problems)),
    warnings,
  };
}
