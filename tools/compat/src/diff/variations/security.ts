import { apis } from "@sordini/wire";
import { awaitMetadata } from "../fixtures.ts";
import {
  aclOperations,
  aclPatterns,
  aclPermissions,
  aclTypes,
  createAcls,
} from "../security-fixtures.ts";
import type { Scenario, Session } from "../session.ts";
import { variationsOf } from "./variations.ts";

const aclVariations = [
  variationsOf(apis.createAcls, {
    prepare: async (session) => () => {
      const acl = newAcl(session);
      const compareEffect = (label: string) => compareAcls(session, acl, label);
      return { request: { creations: [acl] }, compareEffect };
    },
  }),
  variationsOf(apis.describeAcls, {
    async prepare(session) {
      const acl = newAcl(session);
      await createAcls(session, [acl]);
      return () => ({ request: filterOf(acl) });
    },
  }),
  variationsOf(apis.deleteAcls, {
    prepare: async (session) => async () => {
      const acl = newAcl(session);
      await createAcls(session, [acl]);
      return { request: { filters: [filterOf(acl)] } };
    },
  }),
];

const quotaVariations = [
  variationsOf(apis.alterClientQuotas, {
    // The quota of the default user, or of an empty name, would outlast the scenario.
    except: ["entries.entity.entityName = null", "entries.entity.entityName = empty"],
    prepare: async (session) => () => {
      const user = session.names.create("user");
      return {
        request: { entries: [quotaOf(user)], validateOnly: false },
        async compareEffect(label) {
          await awaitMetadata(session);
          await session.compare(apis.describeClientQuotas, label, quotaFilterOf(user));
        },
      };
    },
  }),
  variationsOf(apis.describeClientQuotas, {
    // This filter would list the quotas of other scenarios.
    except: ["components = []"],
    async prepare(session) {
      const user = session.names.create("user");
      await session.send(apis.alterClientQuotas, { entries: [quotaOf(user)], validateOnly: false });
      await awaitMetadata(session);
      return () => ({ request: quotaFilterOf(user) });
    },
  }),
];

const userVariations = [
  variationsOf(apis.alterUserScramCredentials, {
    prepare: async (session) => async () => {
      const [deleted, created] = [await createUser(session), session.names.create("created")];
      const users = [{ name: deleted }, { name: created }];
      return {
        request: {
          deletions: [{ name: deleted, mechanism: 1 }],
          upsertions: [credentialOf(created)],
        },
        async compareEffect(label) {
          await awaitMetadata(session);
          await session.compare(apis.describeUserScramCredentials, label, { users });
        },
      };
    },
  }),
  variationsOf(apis.describeUserScramCredentials, {
    // These requests would list the users of other scenarios.
    except: ["users = null", "users = []"],
    async prepare(session) {
      const name = await createUser(session);
      await awaitMetadata(session);
      return () => ({ request: { users: [{ name }] } });
    },
  }),
];

/** Field variations of the APIs that manage ACLs, quotas and users. */
export const securityVariations: readonly Scenario[] = [
  ...aclVariations,
  ...quotaVariations,
  ...userVariations,
].map((scenario) => ({ ...scenario, isSecure: true }));

/** Both names are unique, so a filter with one varied field selects no other scenario's ACL. */
function newAcl(session: Session) {
  return {
    resourceType: aclTypes.topic,
    resourceName: session.names.create("topic"),
    resourcePatternType: aclPatterns.literal,
    principal: `User:${session.names.create("user")}`,
    host: "*",
    operation: aclOperations.read,
    permissionType: aclPermissions.allow,
  };
}

type Acl = ReturnType<typeof newAcl>;

function filterOf(acl: Acl) {
  return {
    resourceTypeFilter: acl.resourceType,
    resourceNameFilter: acl.resourceName,
    patternTypeFilter: acl.resourcePatternType,
    principalFilter: acl.principal,
    hostFilter: acl.host,
    operation: acl.operation,
    permissionType: acl.permissionType,
  };
}

async function compareAcls(session: Session, acl: Acl, label: string): Promise<void> {
  await awaitMetadata(session);
  await session.compare(apis.describeAcls, label, { ...filterOf(acl), hostFilter: null });
}

function quotaOf(user: string) {
  return {
    entity: [{ entityType: "user", entityName: user }],
    ops: [{ key: "producer_byte_rate", value: 1_000_000, remove: false }],
  };
}

function quotaFilterOf(user: string) {
  return { components: [{ entityType: "user", matchType: 0, match: user }], strict: false };
}

function credentialOf(name: string) {
  const [salt, saltedPassword] = [new Uint8Array(16).fill(1), new Uint8Array(32).fill(2)];
  return { name, mechanism: 1, iterations: 4_096, salt, saltedPassword };
}

async function createUser(session: Session): Promise<string> {
  const name = session.names.create("user");
  await session.send(apis.alterUserScramCredentials, {
    deletions: [],
    upsertions: [credentialOf(name)],
  });
  return name;
}
