import { failure } from "@sordini/base";

/**
 * The response to an empty group id. As in Kafka, only the APIs that work on groups without
 * members (OffsetCommit, OffsetFetch, DescribeGroups, DeleteGroups) accept one.
 */
export const emptyGroupId = failure("INVALID_GROUP_ID", "The group id is empty; set group.id");
