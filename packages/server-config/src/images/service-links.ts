import type { Variables } from "./convention.ts";

/** What follows the name of a Service in the variables that Kubernetes injects for it. */
const linkSuffix =
  /^_(SERVICE_(HOST|PORT(_\w+)?)|PORT(_\d+_(TCP|UDP|SCTP)(_(PROTO|PORT|ADDR))?)?)$/;

/**
 * Removes the variables that Kubernetes injects for each Service in the pod's namespace. Those of a
 * Service such as `kafka`, `kafka-ssl` or `sordini` would otherwise be read as settings.
 */
export function withoutServiceLinks(variables: Variables): Variables {
  const services = Object.keys(variables).flatMap(
    (name) => /^(?:KAFKA|SORDINI)\w*(?=_SERVICE_HOST$)/.exec(name) ?? [],
  );
  const isLink = (name: string): boolean =>
    services.some(
      (service) => name.startsWith(service) && linkSuffix.test(name.slice(service.length)),
    );
  return Object.fromEntries(Object.entries(variables).filter(([name]) => !isLink(name)));
}
