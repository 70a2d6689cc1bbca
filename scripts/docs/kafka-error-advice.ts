const checkToken = "Check the token with Kafka's kafka-delegation-tokens.sh.";
const readLog = "Read the broker's log.";
const unused = "Nothing: the SDK does not use this feature.";
const internal = "Nothing: Kafka handles it internally.";

/** The errors that Kafka can return and Sordini cannot. */
export const kafkaErrorAdvice = {
  INVALID_FETCH_SIZE: ["The fetch size is invalid (Kafka only).", "Check `fetchBytes`."],
  STALE_CONTROLLER_EPOCH: ["The controller has moved (Kafka only).", internal],
  UNSUPPORTED_FOR_MESSAGE_FORMAT: [
    "The topic's message format is too old for the request (Kafka only).",
    "Raise `message.format.version`.",
  ],
  REASSIGNMENT_IN_PROGRESS: [
    "A partition of the topic is moving (Kafka only).",
    "Wait for the move, or cancel it.",
  ],
  DELEGATION_TOKEN_NOT_FOUND: ["The token does not exist (Kafka only).", checkToken],
  DELEGATION_TOKEN_OWNER_MISMATCH: ["The caller may not renew the token (Kafka only).", checkToken],
  DELEGATION_TOKEN_AUTHORIZATION_FAILED: [
    "The caller may not access the token (Kafka only).",
    checkToken,
  ],
  DELEGATION_TOKEN_EXPIRED: ["The token has expired (Kafka only).", checkToken],
  INVALID_PRINCIPAL_TYPE: [
    "The principal's type is not supported (Kafka only).",
    "Use a principal of type User.",
  ],
  LISTENER_NOT_FOUND: [
    "The leader lacks the client's listener (Kafka only).",
    "Give every broker the same listener names.",
  ],
  INCONSISTENT_VOTER_SET: ["The controllers disagree about the voters (Kafka only).", readLog],
  FEATURE_UPDATE_FAILED: ["A feature could not be updated (Kafka only).", readLog],
  PRINCIPAL_DESERIALIZATION_FAILURE: [
    "The controller could not read a forwarded principal (Kafka only).",
    readLog,
  ],
  SNAPSHOT_NOT_FOUND: ["A metadata snapshot does not exist (Kafka only).", internal],
  POSITION_OUT_OF_RANGE: ["A position is outside a metadata snapshot (Kafka only).", internal],
  OFFSET_MOVED_TO_TIERED_STORAGE: [
    "A follower requested records that are in remote storage (Kafka only).",
    internal,
  ],
  UNKNOWN_CONTROLLER_ID: ["The controller is not registered (Kafka only).", readLog],
  UNKNOWN_SUBSCRIPTION_ID: ["A telemetry subscription is outdated (Kafka only).", unused],
  TELEMETRY_TOO_LARGE: ["A client's metrics are too large (Kafka only).", unused],
  INVALID_REGISTRATION: ["The controller refused a broker's registration (Kafka only).", readLog],
  INVALID_VOTER_KEY: ["A request reached another voter than it names (Kafka only).", readLog],
  STREAMS_INVALID_TOPOLOGY: ["A streams group's topology is invalid (Kafka only).", unused],
  STREAMS_INVALID_TOPOLOGY_EPOCH: [
    "A streams group's topology epoch is invalid (Kafka only).",
    unused,
  ],
  STREAMS_TOPOLOGY_FENCED: ["A streams group's topology is outdated (Kafka only).", unused],
  GROUP_DELETION_FAILED: ["The group could not be deleted (Kafka only).", readLog],
  STREAMS_TOPOLOGY_DESCRIPTION_UPDATE_FAILED: [
    "The description of a streams group's topology could not be updated (Kafka only).",
    unused,
  ],
  CONTROLLER_ID_NOT_REGISTERED: ["No controller with this id is registered (Kafka only).", unused],
} as const;
