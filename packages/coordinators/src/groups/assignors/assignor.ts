import type { TopicId } from "@sordini/base";
import type { Assignment } from "../assignment.ts";

// An assignor distributes the partitions of a group's topics among its members. It is a pure
// function, so every coordinator computes the same result from the same input.

export interface AssignorInput {
  /** The members, sorted by member id. */
  readonly members: readonly AssignorMember[];
  readonly topics: ReadonlyMap<TopicId, AssignorTopic>;
}

export interface AssignorMember {
  readonly memberId: string;
  /** The range assignor sorts static members by this id, so that a restart keeps their order. */
  readonly instanceId: string | null;
  readonly rack: string | null;
  /** The subscribed topics. All of them are in `AssignorInput.topics`. */
  readonly topics: ReadonlySet<TopicId>;
  /** The member's previous target assignment. */
  readonly target: Assignment;
  /**
   * The partitions that the member would like to get, usually because it has a local copy of their
   * state. Only the copartitioned assignor considers them.
   */
  readonly preferred: Assignment;
}

export interface AssignorTopic {
  readonly partitions: number;
  /** Returns the racks that hold a replica of the partition. */
  racksOf(partition: number): readonly string[];
}

/** Target assignments by member id. A member without an entry gets no partitions. */
export type Targets = ReadonlyMap<string, Assignment>;

export type Assignor = (input: AssignorInput) => Targets;
