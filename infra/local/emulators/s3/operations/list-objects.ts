import { S3Error } from "../s3-error.ts";
import { queryValue, type S3Request } from "../s3-request.ts";
import { type S3Response, s3Namespace, xmlResponse, xmlDocument, type XmlNode } from "../s3-response.ts";
import type { ListingPage } from "../storage/version-index.ts";
import { etagOf } from "../storage/version-lookup.ts";
import { type OperationContext, requireBucket, requireGrant } from "./operation-context.ts";

/** Implements ListObjectsV2. */
export function listObjects({ request, buckets, caller, listing }: OperationContext): S3Response {
  const { bucket: name } = request;
  const query = parseListQuery(request);
  requireGrant(buckets, caller, { verb: "read", bucket: name, key: query.prefix });
  const bucket = requireBucket(buckets, name).name;
  const token = queryValue(request, "continuation-token");
  const startAfter = queryValue(request, "start-after");
  const after = token === undefined ? (startAfter ?? "") : decodeToken(token);
  const page = listing.objects({ ...query, bucket, after });

  const nodes: XmlNode[] = [
    ["Name", bucket],
    ["Prefix", query.encodeKey(query.prefix)],
    ["KeyCount", page.records.length + page.prefixes.length],
    ["MaxKeys", query.limit],
    ["IsTruncated", page.next !== undefined],
    ...optionalNode("Delimiter", query.delimiter && query.encodeKey(query.delimiter)),
    ...optionalNode("EncodingType", query.encoding),
    ...optionalNode("ContinuationToken", token),
    ...optionalNode("NextContinuationToken", page.next && encodeToken(page.next.key)),
    ...optionalNode("StartAfter", startAfter && query.encodeKey(startAfter)),
    ...page.records.flatMap((record): XmlNode[] =>
      record.kind === "marker"
        ? []
        : [
            [
              "Contents",
              [
                ["Key", query.encodeKey(record.key)],
                ["LastModified", new Date(record.modified).toISOString()],
                ["ETag", etagOf(record)],
                ["Size", record.size],
                ["StorageClass", "STANDARD"],
              ],
            ],
          ],
    ),
    ...page.prefixes.map((prefix): XmlNode => ["CommonPrefixes", [["Prefix", query.encodeKey(prefix)]]]),
  ];
  return xmlResponse(200, xmlDocument(["ListBucketResult", nodes], s3Namespace));
}

const optionalNode = (name: string, text: string | undefined): XmlNode[] => (text ? [[name, text]] : []);

const encodeToken = (key: string) => Buffer.from(key).toString("base64url");

function decodeToken(token: string) {
  const key = Buffer.from(token, "base64url").toString();
  if (key !== "" && encodeToken(key) === token) return key;
  throw new S3Error("InvalidArgument", "The continuation token provided is incorrect");
}

/** The parameters shared by ListObjectsV2 and ListObjectVersions. */
type ListQuery = {
  readonly prefix: string;
  readonly delimiter: string;
  readonly limit: number;
  readonly encoding: "url" | undefined;
  /** Applies the requested `encoding-type` to a key. */
  readonly encodeKey: (key: string) => string;
};

const maxKeys = 1000;

function parseListQuery(request: S3Request): ListQuery {
  const encoding = queryValue(request, "encoding-type");
  const limit = queryValue(request, "max-keys") ?? String(maxKeys);
  if (!/^\d{1,9}$/.test(limit)) {
    throw new S3Error("InvalidArgument", "Provided max-keys not an integer or within integer range");
  }
  if (encoding !== undefined && encoding !== "url") {
    throw new S3Error("InvalidArgument", "Invalid Encoding Method specified in Request");
  }
  return {
    prefix: queryValue(request, "prefix") ?? "",
    delimiter: queryValue(request, "delimiter") ?? "",
    limit: Math.min(Number(limit), maxKeys),
    encoding,
    encodeKey: (key) => (encoding === "url" ? key.split("/").map(encodeURIComponent).join("/") : key),
  };
}

/** Implements ListObjectVersions: every version and delete marker, newest first within each key. */
export function listVersions({ request, buckets, caller, listing }: OperationContext): S3Response {
  const { bucket: name } = request;
  const query = parseListQuery(request);
  requireGrant(buckets, caller, { verb: "read", bucket: name, key: query.prefix });
  const bucket = requireBucket(buckets, name).name;
  const after = queryValue(request, "key-marker") ?? "";
  const afterVersion = queryValue(request, "version-id-marker") ?? "";
  const page = listing.versions({ ...query, bucket, after, afterVersion });

  const nodes: XmlNode[] = [
    ["Name", bucket],
    ["Prefix", query.encodeKey(query.prefix)],
    ["KeyMarker", query.encodeKey(after)],
    ["VersionIdMarker", afterVersion],
    ["MaxKeys", query.limit],
    ["IsTruncated", page.next !== undefined],
    ...nextMarkers(page, query.encodeKey),
    ...page.records.map((record) => versionNode(record, query.encodeKey)),
    ...page.prefixes.map((prefix): XmlNode => ["CommonPrefixes", [["Prefix", query.encodeKey(prefix)]]]),
  ];
  return xmlResponse(200, xmlDocument(["ListVersionsResult", nodes], s3Namespace));
}

function versionNode(record: ListingPage["records"][number], encodeKey: (key: string) => string): XmlNode {
  const nodes: XmlNode[] = [
    ["Key", encodeKey(record.key)],
    ["VersionId", record.version],
    ["IsLatest", record.latest],
    ["LastModified", new Date(record.modified).toISOString()],
  ];
  return record.kind === "marker"
    ? ["DeleteMarker", nodes]
    : ["Version", [...nodes, ["ETag", etagOf(record)], ["Size", record.size], ["StorageClass", "STANDARD"]]];
}

const nextMarkers = ({ next }: ListingPage, encodeKey: (key: string) => string): XmlNode[] => [
  ...(next ? [["NextKeyMarker", encodeKey(next.key)] as const] : []),
  ...(next?.version ? [["NextVersionIdMarker", next.version] as const] : []),
];
