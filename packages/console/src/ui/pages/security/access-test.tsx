import { operationsByType, type ResourceOperation, toPrincipal } from "@sordini/model/acls";
import type { AclDecision } from "@sordini/client";
import { useState } from "preact/hooks";
import type { Input } from "../../client/calls.ts";
import { useQuery } from "../../client/hooks.ts";
import {
  Button,
  Card,
  ErrorNotice,
  FieldRow,
  Notice,
  SelectField,
  NameField,
} from "../../components/index.ts";
import { setUrlParameters, urlParameter } from "../../routing/location.ts";
import { clusterName, describeAcl, isCheckedType, ResourceTypeField } from "./resources.tsx";

type Fields = ReturnType<typeof fieldsInUrl>;

/** Checks whether the broker would allow an operation. The URL holds the last submitted test. */
export function AccessTest() {
  const [fields, setFields] = useState(fieldsInUrl);
  const set = (changed: Partial<Fields>) => setFields({ ...fields, ...changed });
  // The decision disappears as soon as the fields describe another access.
  const isSubmitted =
    urlParameter("operation") !== null && JSON.stringify(fields) === JSON.stringify(fieldsInUrl());
  const query = useQuery("security.checkAccess", isSubmitted ? checkOf(fields) : null);
  const submit = (event: Event) => {
    event.preventDefault();
    const parameters = Object.entries(fields).map(
      ([name, value]) => [name, value || null] as const,
    );
    setUrlParameters(Object.fromEntries(parameters));
    query.refresh();
  };
  return (
    <Card title="Test access" description="Shows the broker's decision, and the rule behind it.">
      <form class="stack" aria-label="Test access" onSubmit={submit}>
        <FieldRow>
          <NameField
            label="Principal"
            placeholder="Yourself"
            value={fields.principal}
            onChange={(principal) => set({ principal })}
          />
          <NameField
            label="Host"
            placeholder="An IP address"
            value={fields.host}
            onChange={(host) => set({ host })}
          />
          <ResourceTypeField
            value={fields.resource}
            onChange={(resource) => set({ resource, operation: operationsByType[resource][0] })}
          />
          {fields.resource !== "cluster" && (
            <NameField
              label="Name"
              value={fields.name}
              onChange={(name) => set({ name })}
              required
            />
          )}
          <SelectField<ResourceOperation>
            label="Operation"
            value={fields.operation}
            options={operationsByType[fields.resource].map((value) => ({ value, label: value }))}
            onChange={(operation) => set({ operation })}
          />
        </FieldRow>
        <div class="row">
          <Button type="submit">Test</Button>
        </div>
        <ErrorNotice error={query.error} />
        {query.data && <Decision decision={query.data} />}
      </form>
    </Card>
  );
}

function Decision({ decision }: { decision: AclDecision }) {
  const { allowed, principal, reason, acl } = decision;
  const reasons = {
    acl: `The deciding ACL is: ${acl && describeAcl(acl)}.`,
    superUser: `${principal} is a super user.`,
    allowEveryone: "The resource has no ACL, and allow.everyone.if.no.acl.found is true.",
    noMatchingAcl: `No ACL allows this for ${principal}.`,
  };
  return (
    <div role="status">
      <Notice tone={allowed ? "success" : "warning"}>
        <strong>{allowed ? "Allowed." : "Denied."}</strong> {reasons[reason]}
      </Notice>
    </div>
  );
}

function fieldsInUrl() {
  const named = urlParameter("resource") ?? "";
  const resource = isCheckedType(named) ? named : "topic";
  const operations: readonly ResourceOperation[] = operationsByType[resource];
  const operation = operations.find((each) => each === urlParameter("operation"));
  return {
    principal: urlParameter("principal") ?? "",
    host: urlParameter("host") ?? "",
    resource,
    name: urlParameter("name") ?? "",
    operation: operation ?? operationsByType[resource][0],
  };
}

function checkOf(fields: Fields): Input<"security.checkAccess"> {
  const { principal, host, resource, name, operation } = fields;
  return {
    ...(principal === "" ? {} : { principal: toPrincipal(principal) }),
    ...(host === "" ? {} : { host }),
    resourceType: resource,
    resourceName: resource === "cluster" ? clusterName : name,
    operation,
  };
}
