import { randomUUID } from "node:crypto";
import { once } from "node:events";
import fs from "node:fs";
import * as http from "node:http";
import type { AddressInfo } from "node:net";
import { basename, join } from "node:path";
import { buffer } from "node:stream/consumers";
import * as s3 from "@aws-sdk/client-s3";
import { listPage } from "@sordini/storage-testing";
import { onTestFinished, vi } from "vitest";

export const credentials = { accessKeyId: "exporter", secretAccessKey: "hunter2-hunter2" };

/** Makes this process and its children use the test's credentials, and look for no others. */
export function useTestCredentials({ accessKeyId, secretAccessKey } = credentials): void {
  vi.stubEnv("AWS_PROFILE", undefined);
  vi.stubEnv("AWS_SESSION_TOKEN", undefined);
  vi.stubEnv("AWS_ACCESS_KEY_ID", accessKeyId);
  vi.stubEnv("AWS_SECRET_ACCESS_KEY", secretAccessKey);
  vi.stubEnv("AWS_REGION", "us-east-1");
  vi.stubEnv("AWS_EC2_METADATA_DISABLED", "true");
}

export interface S3Request {
  readonly method: string;
  readonly url: string;
  readonly headers: http.IncomingHttpHeaders;
  readonly body: Buffer;
}

export interface S3Response {
  readonly status: number;
  readonly headers?: http.OutgoingHttpHeaders;
  readonly body?: Buffer | string;
}

export type S3Handler = (request: S3Request) => Promise<S3Response>;

/** Serves a handler until the test ends, and returns the endpoint. A rejection drops the socket. */
export async function serve(handler: S3Handler): Promise<string> {
  const server = http.createServer((request, response) => {
    const { method = "", url = "", headers } = request;
    buffer(request)
      .then((body) => handler({ method, url, headers, body }))
      .then((result) => response.writeHead(result.status, result.headers).end(result.body))
      .catch(() => response.destroy());
  });
  onTestFinished(() => server.close().closeAllConnections());
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Passes requests on unchanged, so that their signatures stay valid. */
export function forwardTo(endpoint: string): S3Handler {
  return async ({ method, url, headers, body }) => {
    const request = http.request(endpoint + url, { method, headers, agent: false }).end(body);
    const [response] = (await once(request, "response")) as [http.IncomingMessage];
    const { connection: _, ...rest } = response.headers;
    return { status: response.statusCode ?? 500, headers: rest, body: await buffer(response) };
  };
}

export function s3Error(status: number, code: string): S3Response {
  return { status, body: `<Error><Code>${code}</Code><Message>${code}</Message></Error>` };
}

/** The most objects, uploads or delete markers that a page of a listing covers. */
const pageLength = 1000;

/** The part of S3 that Sordini uses, with the one bucket `lake`, which has versioning. */
export class MemoryS3 {
  readonly objects = new Map<string, Buffer>();
  readonly deleteMarkers = new Set<string>();
  readonly uploads = new Map<string, { readonly key: string; readonly parts: Buffer[] }>();

  readonly handle: S3Handler = async (request) => {
    const { pathname, searchParams } = new URL(request.url, "http://127.0.0.1");
    const [, bucket, key = ""] = /^\/([^/]+)\/?(.*)/.exec(decodeURIComponent(pathname)) ?? [];
    if (bucket !== "lake") return s3Error(404, "NoSuchBucket");
    if (key === "" && searchParams.has("uploads")) return this.#listUploads(searchParams);
    if (key === "") return this.#listObjects(searchParams);
    if (searchParams.has("uploadId")) return this.#continueUpload(request, searchParams);
    if (request.method === "POST") {
      const id = randomUUID();
      this.uploads.set(id, { key, parts: [] });
      return { status: 200, body: `<Result><UploadId>${id}</UploadId></Result>` };
    }
    const body = this.objects.get(key);
    if (request.method === "GET") return body ? { status: 200, body } : s3Error(404, "NoSuchKey");
    if (body && request.headers["if-none-match"]) return s3Error(412, "PreconditionFailed");
    if (request.method === "PUT") this.objects.set(key, request.body);
    else if (this.objects.delete(key)) this.deleteMarkers.add(key);
    return { status: 200 };
  };

  #continueUpload({ method, body }: S3Request, parameters: URLSearchParams): S3Response {
    const id = parameters.get("uploadId") ?? "";
    const upload = this.uploads.get(id);
    if (upload === undefined) return s3Error(404, "NoSuchUpload");
    if (method === "PUT") {
      upload.parts[Number(parameters.get("partNumber")) - 1] = body;
      return { status: 200, headers: { etag: '"part"' } };
    }
    if (new Set(upload.parts.slice(0, -1).map(({ length }) => length)).size > 1) {
      return s3Error(400, "InvalidPart");
    }
    if (method === "POST") this.objects.set(upload.key, Buffer.concat(upload.parts));
    this.uploads.delete(id);
    return { status: 200, body: "<Result></Result>" };
  }

  #listObjects(parameters: URLSearchParams): S3Response {
    const { objects, deleteMarkers } = this;
    const bucket = { objects, deleteMarkers, pageLength, markersPerPage: pageLength };
    const { page } = listPage(bucket, parameters.get("prefix") ?? "", {
      after: parameters.get("start-after") ?? "",
      continuation: atob(parameters.get("continuation-token") ?? ""),
      limit: Number(parameters.get("max-keys") ?? pageLength),
      isShallow: parameters.has("delimiter"),
    });
    const items = page.objects.map(({ name, sizeBytes }) =>
      objects.has(name)
        ? xml({ Contents: xml({ Key: name, Size: sizeBytes }) })
        : xml({ CommonPrefixes: xml({ Prefix: name }) }),
    );
    const next = page.hasMore && { NextContinuationToken: btoa(page.continuation ?? "") };
    const Result = xml({ IsTruncated: page.hasMore, ...next }) + items.join("");
    return { status: 200, body: xml({ Result }) };
  }

  #listUploads(parameters: URLSearchParams): S3Response {
    const orderOf = (key: string | null, id: string | null) => `${key ?? ""} ${id ?? ""}`;
    const after = orderOf(parameters.get("key-marker"), parameters.get("upload-id-marker"));
    const all = [...this.uploads]
      .map(([id, { key }]) => ({ key, id, order: orderOf(key, id) }))
      .filter(({ key, order }) => key.startsWith(parameters.get("prefix") ?? "") && order > after)
      .sort((a, b) => (a.order < b.order ? -1 : 1));
    const page = all.slice(0, pageLength);
    const items = page.map(({ key, id }) => xml({ Upload: xml({ Key: key, UploadId: id }) }));
    const last = page.at(-1);
    const next = last && { NextKeyMarker: last.key, NextUploadIdMarker: last.id };
    const Result = xml({ IsTruncated: all.length > pageLength, ...next }) + items.join("");
    return { status: 200, body: xml({ Result }) };
  }
}

function xml(elements: Record<string, string | number | boolean>): string {
  return Object.entries(elements)
    .map(([tag, content]) => `<${tag}>${content}</${tag}>`)
    .join("");
}

/** Returns a client for the test itself. Call `useTestCredentials` first. */
export function s3Client(endpoint: string): s3.S3Client {
  const client = new s3.S3Client({ endpoint, forcePathStyle: true });
  onTestFinished(() => client.destroy());
  return client;
}

/** Moves the objects below a prefix to a directory, as a user's loader would. */
export async function moveObjects(
  client: s3.S3Client,
  { bucket = "lake", prefix, to }: { bucket?: string; prefix: string; to: string },
): Promise<void> {
  const pages = s3.paginateListObjectsV2({ client }, { Bucket: bucket, Prefix: prefix });
  for await (const { Contents = [] } of pages) {
    for (const { Key = "" } of Contents) {
      const { Body } = await client.send(new s3.GetObjectCommand({ Bucket: bucket, Key }));
      const bytes = (await Body?.transformToByteArray()) ?? "";
      fs.writeFileSync(join(to, `${fs.readdirSync(to).length}-${basename(Key)}`), bytes);
      await client.send(new s3.DeleteObjectCommand({ Bucket: bucket, Key }));
    }
  }
}
