import { assert } from "@sordini/base";
import {
  type ClassicGroup,
  type ConsumerGroup,
  type CoordinatorState,
  type Group,
  keysOf,
  membershipOf,
  type Plan,
  type ClassicMembership,
} from "../../src/groups/index.ts";
import { nextDeadline } from "../../src/groups/live-group.ts";

/** Asserts the invariants that every plan must preserve. */
export function checkPlan(before: CoordinatorState, { state, wakeAt }: Plan): void {
  for (const [groupId, group] of state.image.groups) {
    const previous = before.image.groups.get(groupId);
    if (group === previous) continue;
    assert(generationOf(previous) <= generationOf(group), "I40: generations must not decrease");
    if (group.type === "classic") checkClassicGroup(group);
    else if (group.type === "consumer") {
      checkConsumerGroup(group);
      const hasBothKinds = group.members.size > 0 && membershipOf(state, groupId).members.size > 0;
      assert(!hasBothKinds, "a consumer group with members must have no classic membership");
    }
  }
  for (const [groupId, live] of state.liveGroups) {
    if (before.liveGroups.get(groupId) === live) continue;
    assert(live.wakeAt <= nextDeadline(live), "the group must be woken by its next deadline");
    if (live.type === "classic") checkMembership(live);
  }
  assert(wakeAt >= 0, "the wake time must be valid");
}

function generationOf(group: Group | undefined): number {
  return group?.type === "classic" ? group.generation : (group?.epoch ?? 0);
}

function checkClassicGroup({ members, leader, protocol }: ClassicGroup): void {
  const isEmpty = members.size === 0;
  assert(isEmpty === (leader === null), "a generation with members must have a leader");
  assert(isEmpty === (protocol === null), "a generation with members must have a protocol");
  assert(leader === null || members.has(leader), "the leader must be a member");
  const instances = [...members.values()].flatMap(({ instanceId }) => instanceId ?? []);
  assert(new Set(instances).size === instances.length, "I42: instance ids must be unique");
}

function checkMembership({
  members,
  instances,
  protocolCounts,
  pendingIds,
  round,
}: ClassicMembership): void {
  const statics = members.values().filter(({ instanceId }) => instanceId !== null);
  assert(statics.length === instances.size, "the index must hold each instance id once");
  for (const { instanceId, memberId } of statics) {
    assert(instances.get(instanceId as string) === memberId, "I42: the index must be current");
  }
  for (const [name, count] of protocolCounts) {
    const known = members
      .values()
      .filter(({ protocols }) => protocols.some((p) => p.name === name));
    assert(known.length === count, `${count} members must support protocol ${name}`);
  }
  assert(
    pendingIds.keys().every((id) => !members.has(id)),
    "a pending member id must not be in use",
  );
  for (const { memberId, deadline } of members.values()) {
    const isWaiting = round?.waiting.has(memberId) === true;
    assert(isWaiting || deadline < Infinity, `L5: member ${memberId} must have a deadline`);
  }
}

function checkConsumerGroup(group: ConsumerGroup): void {
  const { epoch, assignmentEpoch, members, targets, assignments, owners, instances } = group;
  assert(epoch === assignmentEpoch, "the target assignment must belong to the current epoch");
  const held = [...assignments].flatMap(([memberId, { assigned, revoking }]) =>
    [...keysOf(assigned), ...keysOf(revoking)].map((key) => ({ key, memberId })),
  );
  assert(held.length === owners.size, "I39: a partition must have at most one owner");
  for (const { key, memberId } of held) {
    assert(owners.get(key) === memberId, "the index must name the owner");
  }
  const wanted = targets.values().flatMap(keysOf);
  assert(new Set(wanted).size === wanted.length, "target assignments must not overlap");
  for (const map of [targets, assignments]) {
    assert(
      map.keys().every((memberId) => members.has(memberId)),
      "only members may have assignments",
    );
  }
  const statics = members.values().filter(({ instanceId }) => instanceId !== null);
  assert(statics.length === instances.size, "I42: instance ids must be unique");
}
