import { createHash } from "node:crypto";
import { Readable } from "node:stream";
import { setTimeout } from "node:timers/promises";
import {
  DeleteObjectCommand,
  GetObjectCommand,
  ListObjectsV2Command,
  PutObjectCommand,
  S3Client,
  type S3ServiceException,
} from "@aws-sdk/client-s3";
import { backgroundOf, bounded, joinBytes, totalBytesOf } from "@sordini/base";
import {
  type ByteRange,
  type ListOptions,
  type ObjectPage,
  ObjectStoreError,
} from "@sordini/object-storage";
import { systemClock, systemTimers } from "@sordini/platform/system";
import { checkReadSize, type Explanation, type StoreDriver } from "./driver.ts";
import type { S3Location } from "./location.ts";

/** The SDK hashes a buffer on the event loop, but not a stream, so larger bodies are streamed. */
const signedBytesMax = 64 * 1024;
const hashSliceBytes = 64 * 1024;
/** The SDK retries every request but a streamed one. */
const streamRetryDelaysMs = [100, 500];
/** The limit of a listing or an error. A page of 1,000 names of the greatest length has 7 MB. */
const xmlBytesMax = 16 * 1024 ** 2;

const credentialsAdvice = "Check AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or the role.";
const regionAdvice = "Add the bucket's region to the URL, as in ?region=eu-west-1.";
const endpointAdvice = "Check that the endpoint is the address of an S3 API.";

/** The errors that need an operator, by name or code. */
const adviceByError: Readonly<Record<string, string>> = {
  NoSuchBucket: "Create the bucket, or correct the URL.",
  InvalidBucketName: "Correct the URL.",
  CredentialsProviderError: credentialsAdvice,
  InvalidAccessKeyId: credentialsAdvice,
  SignatureDoesNotMatch: credentialsAdvice,
  ExpiredToken: "Renew AWS_SESSION_TOKEN, or use a role.",
  InvalidToken: "Renew AWS_SESSION_TOKEN, or use a role.",
  AccessDenied: "Check the credentials, and their permissions to list, get, put and delete.",
  RequestTimeTooSkewed: "Correct this machine's clock.",
  PermanentRedirect: regionAdvice,
  AuthorizationHeaderMalformed: regionAdvice,
  IllegalLocationConstraintException: regionAdvice,
  EPROTO: "Check whether the endpoint uses http or https.",
};

/** Stores objects with S3's API. The credentials come from the SDK's default chain. */
export class S3Driver implements StoreDriver {
  /** `sordini export` sends its other requests with this client. */
  readonly client: S3Client;
  readonly #location: S3Location;
  readonly #usesTls: boolean;

  constructor(location: S3Location) {
    const { endpoint, region, pathStyle } = location;
    this.#location = location;
    const { AWS_ENDPOINT_URL_S3, AWS_ENDPOINT_URL } = process.env;
    this.#usesTls = !/^http:/i.test(endpoint ?? (AWS_ENDPOINT_URL_S3 || AWS_ENDPOINT_URL || ""));
    this.client = new S3Client({
      // Most other vendors have no regions, but a signature needs one.
      ...(endpoint === null ? {} : { endpoint, region: process.env["AWS_REGION"] || "us-east-1" }),
      ...(region === null ? {} : { region }),
      forcePathStyle: pathStyle,
      // Other vendors refuse the SDK's default checksums. Every object contains its own.
      requestChecksumCalculation: "WHEN_REQUIRED",
      responseChecksumValidation: "WHEN_REQUIRED",
      streamCollector: (body: Readable) => collect(body, checkXmlSize),
      // The callers report every error. Without a logger, the SDK also prints some as plain text.
      logger: { debug() {}, info() {}, warn() {}, error() {} },
    });
  }

  async put(name: string, parts: readonly Uint8Array[], signal: AbortSignal): Promise<void> {
    const sizeBytes = totalBytesOf(parts);
    // The signature covers a small body, and TLS protects any. Otherwise the store needs a hash to
    // refuse a body that was corrupted on its way, and that may become the records' only copy.
    const isProtected = sizeBytes <= signedBytesMax || this.#usesTls;
    const checks = {
      ContentLength: sizeBytes,
      ContentMD5: isProtected ? undefined : await md5Of(parts),
    };
    const send = async (body: Uint8Array | Readable): Promise<void> => {
      const input = { ...this.#keyOf(name), ...checks, Body: body };
      await this.client.send(new PutObjectCommand(input), { abortSignal: signal });
    };
    if (sizeBytes <= signedBytesMax) return send(joinBytes(parts));
    for (const delayMs of streamRetryDelaysMs) {
      try {
        return await send(Readable.from(parts));
      } catch (error) {
        if (this.explain(error as Error).kind !== "unavailable") throw error;
      }
      await setTimeout(delayMs, undefined, { signal });
    }
    return send(Readable.from(parts));
  }

  async get(name: string, range: ByteRange | undefined, signal: AbortSignal): Promise<Uint8Array> {
    // HTTP cannot express an empty range.
    const last = range && range.position + Math.max(1, range.length) - 1;
    const input = { ...this.#keyOf(name), Range: range && `bytes=${range.position}-${last}` };
    try {
      const output = await this.client.send(new GetObjectCommand(input), { abortSignal: signal });
      const bytes = await readBody(output.Body as Readable, output.ContentLength);
      // A server may ignore the range, and send the whole object.
      const start = output.ContentRange === undefined ? (range?.position ?? 0) : 0;
      return bytes.subarray(start, range && start + range.length);
    } catch (error) {
      if (statusOf(error as Error) === 416) return new Uint8Array();
      throw error;
    }
  }

  async list(prefix: string, options: ListOptions, signal: AbortSignal): Promise<ObjectPage> {
    const { bucket, prefix: root } = this.#location;
    const { after = "", continuation, limit, isShallow = false } = options;
    const command = new ListObjectsV2Command({
      Bucket: bucket,
      Prefix: root + prefix,
      StartAfter: after === "" ? undefined : root + after,
      ContinuationToken: continuation,
      MaxKeys: limit,
      Delimiter: isShallow ? "/" : undefined,
    });
    const output = await this.client.send(command, { abortSignal: signal });
    if (output.IsTruncated === undefined && output.Name === undefined) {
      throw new ObjectStoreError(
        "misconfigured",
        `the response is not a listing. ${endpointAdvice}`,
      );
    }
    const objects = (output.Contents ?? [])
      .map(({ Key = "", Size = 0 }) => ({ name: Key.slice(root.length), sizeBytes: Size }))
      // Some tools and servers represent a directory as an empty object.
      .filter(({ name }) => name !== "" && !name.endsWith("/"));
    for (const { Prefix = "" } of output.CommonPrefixes ?? []) {
      const name = Prefix.slice(root.length);
      // Some servers repeat the directory after which the page should begin.
      if (name !== after) objects.push({ name, sizeBytes: 0 });
    }
    if (isShallow) objects.sort((a, b) => (a.name < b.name ? -1 : 1));
    if (output.IsTruncated !== true) return { objects, hasMore: false };
    return { objects, hasMore: true, continuation: output.NextContinuationToken };
  }

  async delete(name: string, signal: AbortSignal): Promise<void> {
    try {
      await this.client.send(new DeleteObjectCommand(this.#keyOf(name)), { abortSignal: signal });
    } catch (error) {
      // Unlike S3, Google Cloud Storage reports a missing object.
      if ((error as Error).name !== "NoSuchKey") throw error;
    }
  }

  explain(error: NodeJS.ErrnoException): Explanation {
    // The SDK adds a line for programmers to an error that it meets in a response.
    if (error instanceof ObjectStoreError) {
      return { kind: error.kind, message: error.message.replace(/\n.*/s, "") };
    }
    if (error.name === "NoSuchKey")
      return { kind: "missing", message: "the object does not exist" };
    const status = statusOf(error);
    const text = bounded(error.message.replace(/\.?(\n.*)?$/s, "") || (error.code ?? error.name));
    const reason = status === undefined ? text : `${text} (HTTP ${status}, ${error.name})`;
    const advice = adviceFor(error);
    if (advice === undefined) return { kind: "unavailable", message: reason };
    return { kind: "misconfigured", message: `${reason}. ${advice}` };
  }

  #keyOf(name: string) {
    return { Bucket: this.#location.bucket, Key: this.#location.prefix + name };
  }
}

function adviceFor(error: NodeJS.ErrnoException): string | undefined {
  const { name, code = name, message } = error;
  if (Object.hasOwn(adviceByError, code)) return adviceByError[code];
  if (message === "Region is missing") return regionAdvice;
  if (/CERT|LEAF_SIGNATURE/.test(code)) return "A private CA belongs in NODE_EXTRA_CA_CERTS.";
  const status = statusOf(error);
  if (status === 401 || status === 403) return credentialsAdvice;
  return status === 404 || status === 405 ? endpointAdvice : undefined;
}

function statusOf(error: Error): number | undefined {
  return (error as Partial<S3ServiceException>).$metadata?.httpStatusCode;
}

/** Computes the MD5 as background work, and returns it in base64. */
async function md5Of(parts: readonly Uint8Array[]): Promise<string> {
  const hash = createHash("md5");
  const background = backgroundOf({ clock: systemClock, timers: systemTimers });
  for (const part of parts) {
    for (let position = 0; position < part.length; position += hashSliceBytes) {
      if (background.shouldYield()) await background.nextSlice();
      hash.update(part.subarray(position, position + hashSliceBytes));
    }
  }
  return hash.digest("base64");
}

/** Copies each chunk as it arrives, so that a large body never blocks the event loop. */
async function readBody(body: Readable, sizeBytes: number | undefined): Promise<Uint8Array> {
  if (sizeBytes === undefined) return collect(body, checkReadSize);
  // An unread body would keep its connection.
  using cleanup = new DisposableStack();
  cleanup.defer(() => body.destroy());
  checkReadSize(sizeBytes);
  const bytes = new Uint8Array(sizeBytes);
  let filled = 0;
  for await (const chunk of body as AsyncIterable<Uint8Array>) {
    bytes.set(chunk, filled);
    filled += chunk.length;
  }
  return bytes.subarray(0, filled);
}

/** Reads a body of unknown size. It closes the connection once `checkSize` throws. */
async function collect(
  body: Readable,
  checkSize: (sizeBytes: number) => void,
): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let sizeBytes = 0;
  for await (const chunk of body as AsyncIterable<Uint8Array>) {
    sizeBytes += chunk.length;
    checkSize(sizeBytes);
    chunks.push(chunk);
  }
  return joinBytes(chunks);
}

function checkXmlSize(sizeBytes: number): void {
  if (sizeBytes <= xmlBytesMax) return;
  const problem = `the response has more than ${xmlBytesMax / 1024 ** 2} MiB`;
  throw new ObjectStoreError("misconfigured", `${problem}. ${endpointAdvice}`);
}
