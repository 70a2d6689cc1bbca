import { type Failure, failure } from "@sordini/base";
import { type AclOperation, groupResource } from "@sordini/metadata";
import { type CallerContext, denialOf } from "./denials.ts";

/**
 * The response to an empty group id. As in Kafka, only the APIs that work on groups without
 * members (OffsetCommit, OffsetFetch, DescribeGroups, DeleteGroups) accept one.
 */
const emptyGroupId = failure("INVALID_GROUP_ID", "The group id is empty; set group.id");

/** Returns the error for a request with an empty group id that needs the given permission. */
export function refuseEmptyGroupId(context: CallerContext, needed: AclOperation): Failure {
  return denialOf(context, needed, groupResource("")) ?? emptyGroupId;
}
