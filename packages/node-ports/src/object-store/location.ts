import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { ObjectStoreError } from "@sordini/object-storage";

export interface S3Location {
  readonly bucket: string;
  /** The prefix of all keys, which is empty or ends with `/`. */
  readonly prefix: string;
  readonly endpoint: string | null;
  readonly region: string | null;
  readonly pathStyle: boolean;
}

const parameters = ["endpoint", "region", "pathStyle"];

/**
 * Parses the URL of a store. Throws an ObjectStoreError of the kind `misconfigured`, whose message
 * never quotes the URL, because a wrong one may contain a secret.
 */
export function parseStoreUrl(text: string): S3Location | { readonly directory: string } {
  if (/^s3:.*(@|%40|[?&][^=&]*(key|secret|token|password|credential)[^=&]*=)/i.test(text)) {
    throw invalidUrl(
      "must not contain credentials, because clients can read it. Use a role, or set " +
        "AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY",
    );
  }
  const url = URL.parse(text);
  if (url?.protocol === "file:") return { directory: directoryOf(url, text) };
  if (url?.protocol === "s3:") return s3LocationOf(url);
  throw invalidUrl("must be s3://BUCKET/PREFIX or file:///DIRECTORY");
}

function directoryOf(url: URL, text: string): string {
  const error = invalidUrl("must name only an absolute path, as in file:///mnt/backups");
  // The URL parser would read file:backups as /backups.
  if (!/^file:\//i.test(text) || url.search !== "" || url.hash !== "") throw error;
  try {
    return resolve(fileURLToPath(url));
  } catch {
    throw error;
  }
}

function s3LocationOf({ host, pathname, searchParams, hash }: URL): S3Location {
  if (!/^[\w.-]+$/.test(host)) {
    throw invalidUrl("must begin with the bucket, as in s3://BUCKET?endpoint=https://HOST:PORT");
  }
  // These are the suffixes of a directory bucket and of its access points.
  if (/--xa?-s3$/.test(host)) {
    throw invalidUrl(
      "names a directory bucket, which lists objects in no order and only by whole directories. " +
        "Use a general purpose bucket, whose name does not end in --x-s3 or --xa-s3",
    );
  }
  if (!/^(\/[\w.=-]+)*\/?$/.test(pathname + hash)) {
    throw invalidUrl("may have only letters, digits, single slashes and . _ = - in its prefix");
  }
  const unknown = [...searchParams.keys()].find((name) => !parameters.includes(name));
  if (unknown !== undefined) {
    throw invalidUrl(`has the unknown parameter "${unknown}". Use ${parameters.join(", ")}`);
  }
  const endpoint = searchParams.get("endpoint");
  if (endpoint !== null && !(/^https?:\/\/[^?#]+$/.test(endpoint) && URL.canParse(endpoint))) {
    throw invalidUrl("must have an endpoint such as https://HOST:PORT, and & between parameters");
  }
  const region = searchParams.get("region");
  if (region !== null && !/^[a-z\d-]+$/i.test(region)) {
    throw invalidUrl("must have a region such as eu-west-1");
  }
  const pathStyle = searchParams.get("pathStyle") ?? String(endpoint !== null);
  if (pathStyle !== "true" && pathStyle !== "false") {
    throw invalidUrl("must have true or false as its pathStyle");
  }
  const prefix = pathname.replace(/\/?$/, "/").slice(1);
  return { bucket: host, prefix, endpoint, region, pathStyle: pathStyle === "true" };
}

function invalidUrl(problem: string): ObjectStoreError {
  return new ObjectStoreError("misconfigured", `The object store's URL ${problem}.`);
}
