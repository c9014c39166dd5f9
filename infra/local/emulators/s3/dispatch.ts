import type { Access } from "../../access.ts";
import { authenticate } from "./authenticate.ts";
import { getObject } from "./operations/get-object.ts";
import { listObjects, listVersions } from "./operations/list-objects.ts";
import {
  type OperationContext,
  requireBucket,
  requireBucketAccess,
  effectiveHeaders,
} from "./operations/operation-context.ts";
import { postObject } from "./operations/post-object.ts";
import { copyObject, deleteObject, putObject } from "./operations/write-objects.ts";
import { S3Error } from "./s3-error.ts";
import { queryValue, type S3Request } from "./s3-request.ts";
import type { S3Response } from "./s3-response.ts";

export type S3Deps = Omit<OperationContext, "request" | "settings" | "caller" | "payload"> & {
  readonly access: Access;
};

type Operation = {
  readonly run: (context: OperationContext) => S3Response | Promise<S3Response>;
  /** The supported query parameters. Any other could change the meaning, so it is rejected. */
  readonly allowedQuery: RegExp;
};

/** Authenticates an S3 request and runs the operation that it addresses. */
export async function dispatchS3Request(deps: S3Deps, request: S3Request): Promise<S3Response> {
  if (request.method === "OPTIONS") return preflight(request.headers);
  if (request.method === "POST" && request.bucket !== "" && request.key === "") {
    requireKnownQuery(request, /^$/);
    return postObject({ ...deps, request });
  }
  const authentication = authenticate(request, deps);
  const operation = operationFor(request);
  requireKnownQuery(request, operation.allowedQuery);
  return operation.run({
    ...deps,
    ...authentication,
    request,
    settings: effectiveHeaders(request),
  });
}

const listObjectsOperation: Operation = {
  run: listObjects,
  allowedQuery: /^(list-type|prefix|delimiter|max-keys|continuation-token|start-after|encoding-type|fetch-owner)$/,
};
const listVersionsOperation: Operation = {
  run: listVersions,
  allowedQuery: /^(versions|prefix|delimiter|max-keys|key-marker|version-id-marker|encoding-type)$/,
};
const getOperation: Operation = {
  run: getObject,
  allowedQuery: /^(versionId|response-(content-(type|language|disposition|encoding)|cache-control|expires))$/,
};
const deleteOperation: Operation = { run: deleteObject, allowedQuery: /^versionId$/ };
const putOperation: Operation = { run: putObject, allowedQuery: /^$/ };
const copyOperation: Operation = { run: copyObject, allowedQuery: /^$/ };

/** Implements HeadBucket. */
function headBucket({ request, buckets, caller }: OperationContext): S3Response {
  requireBucketAccess(buckets, caller, request.bucket);
  requireBucket(buckets, request.bucket);
  return { status: 200, headers: { "x-amz-bucket-region": "local" } };
}

const headBucketOperation: Operation = { run: headBucket, allowedQuery: /^$/ };

function operationFor(request: S3Request): Operation {
  const { method, key } = request;
  if (request.bucket === "") throw notAllowed();
  if (key === "") {
    if (method === "HEAD") return headBucketOperation;
    if (method === "GET" && queryValue(request, "versions") !== undefined) return listVersionsOperation;
    if (method === "GET" && queryValue(request, "list-type") === "2") return listObjectsOperation;
    throw method === "GET" ? notImplemented("this listing") : notAllowed();
  }
  if (method === "GET" || method === "HEAD") return getOperation;
  if (method === "DELETE") return deleteOperation;
  if (method === "PUT") return effectiveHeaders(request).has("x-amz-copy-source") ? copyOperation : putOperation;
  throw notAllowed();
}

function requireKnownQuery({ query }: S3Request, allowedQuery: RegExp) {
  const unknown = query.find(([name]) => !allowedQuery.test(name) && name !== "x-id" && !/^x-amz-/i.test(name));
  if (unknown) throw notImplemented(`the parameter ${unknown[0]}`);
}

const notAllowed = () => new S3Error("MethodNotAllowed", "The specified method is not allowed against this resource.");

const notImplemented = (what: string) => new S3Error("NotImplemented", `This store does not implement ${what}`);

type Headers = ReadonlyMap<string, string>;

const corsMethods = ["GET", "HEAD", "POST"];
const corsMaxAgeSeconds = "86400";

/** Returns CORS headers that allow any origin. Access depends on the signature, not the origin. */
export const corsHeaders = (headers: Headers): Record<string, string> =>
  headers.has("origin")
    ? {
        "access-control-allow-origin": "*",
        "access-control-expose-headers": "ETag, Location, x-amz-version-id, x-amz-request-id",
        vary: "Origin, Access-Control-Request-Headers, Access-Control-Request-Method",
      }
    : {};

function preflight(headers: Headers): S3Response {
  const method = headers.get("access-control-request-method");
  if (!headers.has("origin") || method === undefined) {
    throw new S3Error("InvalidRequest", "Insufficient information. Origin request header needed.");
  }
  if (!corsMethods.includes(method)) {
    throw new S3Error("AccessForbidden", "CORSResponse: This CORS request is not allowed.");
  }
  const names = headers.get("access-control-request-headers");
  return {
    status: 200,
    headers: {
      "access-control-allow-methods": corsMethods.join(", "),
      "access-control-max-age": corsMaxAgeSeconds,
      ...(names !== undefined && { "access-control-allow-headers": names }),
    },
  };
}
