import { kafkaCases, type Targets } from "@sordini/sim/authorization";
import { type Api, apis } from "@sordini/wire";
import {
  aclOperations,
  aclPatterns,
  aclPermissions,
  aclTypes,
  createAcls,
  plainMessage,
} from "../security-fixtures.ts";
import type { Scenario, SendOptions } from "../session.ts";

const securityApis: readonly Api[] = [
  apis.saslHandshake,
  apis.saslAuthenticate,
  apis.describeAcls,
  apis.createAcls,
  apis.deleteAcls,
  apis.createDelegationToken,
  apis.renewDelegationToken,
  apis.expireDelegationToken,
  apis.describeDelegationToken,
];

/** Logins, ACLs and delegation tokens on a node that has neither SASL nor an authorizer. */
export const securityDisabled: Scenario = {
  name: "security-disabled",
  async run(session) {
    // These requests name no other target.
    const targets = { unusedName: session.names.create("unused") } as Targets;
    for (const { api, request } of kafkaCases.filter(({ api }) => securityApis.includes(api))) {
      await session.compareVersions(api, "security disabled", request(targets) as never);
    }
  },
};

/** Logins with PLAIN that succeed, that fail, and whose requests come in the wrong order. */
export const sasl: Scenario = {
  name: "sasl",
  isSecure: true,
  async run(session) {
    const on = (label: string): SendOptions & { label: string } => {
      return { label, connection: label, listener: "sasl" };
    };
    for (const mechanism of ["PLAIN", "plain", "GSSAPI", ""]) {
      for (const version of [0, 1]) {
        const options = { ...on(`mechanism "${mechanism}" in v${version}`), version };
        await session.compare(apis.saslHandshake, options, { mechanism });
      }
    }
    const messages = {
      "valid message": plainMessage("noacls"),
      "wrong password": plainMessage("noacls", "guess"),
      "unknown user": plainMessage("unknown"),
      "empty password": plainMessage("noacls", ""),
      "own authorization id": Buffer.concat([Buffer.from("noacls"), plainMessage("noacls")]),
      "other authorization id": Buffer.concat([Buffer.from("viewer"), plainMessage("noacls")]),
      "no separators": Buffer.from("noacls"),
      "empty message": new Uint8Array(0),
    };
    for (const [label, authBytes] of Object.entries(messages)) {
      for (const version of [0, 1, 2]) {
        const options = { ...on(label), connection: `${label} ${version}` };
        await session.send(apis.saslHandshake, { mechanism: "PLAIN" }, options);
        await session.compare(apis.saslAuthenticate, { ...options, version }, { authBytes });
      }
    }
    const authBytes = messages["valid message"];
    await session.compare(apis.saslAuthenticate, on("no handshake"), { authBytes });
    await session.compare(apis.metadata, on("no login"), { topics: [] });
    await session.send(apis.saslHandshake, { mechanism: "PLAIN" }, on("second handshake"));
    await session.compare(apis.saslHandshake, on("second handshake"), { mechanism: "PLAIN" });
    const loggedIn = { ...on("after the login"), connection: "valid message 2" };
    await session.compare(apis.saslAuthenticate, loggedIn, { authBytes });
  },
};

/** Which ACLs the pattern type of a filter selects. */
export const aclFilters: Scenario = {
  name: "acl-filters",
  isSecure: true,
  async run(session) {
    const name = session.names.create("topic");
    const principal = `User:${session.names.create("user")}`;
    const patterns = [
      [name, aclPatterns.literal],
      [name, aclPatterns.prefixed],
      [name.slice(0, -2), aclPatterns.prefixed],
      [`${name}-longer`, aclPatterns.prefixed],
      ["*", aclPatterns.literal],
    ] as const;
    const entry = { principal, host: "*", operation: aclOperations.read };
    const acls = patterns.map(([resourceName, resourcePatternType]) => ({
      ...entry,
      resourceType: aclTypes.topic,
      resourceName,
      resourcePatternType,
      permissionType: aclPermissions.allow,
    }));
    await createAcls(session, acls);
    const filterOf = (patternTypeFilter: number) => ({
      resourceTypeFilter: aclTypes.topic,
      resourceNameFilter: name,
      patternTypeFilter,
      principalFilter: principal,
      hostFilter: null,
      operation: aclOperations.any,
      permissionType: aclPermissions.any,
    });
    for (const [label, patternType] of Object.entries(aclPatterns)) {
      await session.compare(apis.describeAcls, `pattern type ${label}`, filterOf(patternType));
    }
    const filters = [filterOf(aclPatterns.match)];
    await session.compare(apis.deleteAcls, "pattern type match", { filters });
  },
};
