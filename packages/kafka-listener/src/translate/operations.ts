// Bit fields of what a client may do to a thing, as Kafka numbers operations. There are no ACLs
// yet, so everybody may do all that can be done.

const read = 1 << 3;
const write = 1 << 4;
const create = 1 << 5;
const remove = 1 << 6;
const alter = 1 << 7;
const describe = 1 << 8;
const clusterAction = 1 << 9;
const describeConfigs = 1 << 10;
const alterConfigs = 1 << 11;
const idempotentWrite = 1 << 12;

const configs = describeConfigs | alterConfigs;

export const groupOperations = read | remove | describe | configs;
export const topicOperations = read | write | create | remove | alter | describe | configs;
export const clusterOperations =
  create | alter | describe | clusterAction | configs | idempotentWrite;
