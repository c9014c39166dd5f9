import type * as z from "zod";
import type { Viewer } from "#functions/platform/pure/page-context.ts";
import type { Bilingual } from "#schemas/primitives.ts";

type OperationResult =
  | { readonly outcome: "answered"; readonly answer: unknown }
  | { readonly outcome: "signed-out" }
  | { readonly outcome: "bad-parameter"; readonly parameter: string; readonly detail: string };

/** Ignoring such a cursor would repeat a list, or end it early. */
export class UnknownCursor extends Error {
  override readonly name = "UnknownCursor";
  override readonly message = "Expected a `next` that this list returned";
}

/** The path and query parameters of a request, and a lazy lookup of the caller. */
type OperationInput = {
  readonly params: Readonly<Record<string, unknown>>;
  readonly viewer: () => Promise<Viewer | undefined>;
};

/** A parameter schema that rejects unknown keys, because ignoring a misspelt filter would return too much. */
type StrictParams = z.ZodObject<Readonly<Record<string, z.ZodType>>, z.core.$strict>;

type OperationSpec<Params, Output> = {
  /** The OpenAPI `operationId`. Used only in the OpenAPI document. */
  readonly name: string;
  readonly method: "GET";
  /** Relative to `/api/v1`. Path parameters are written in braces; all others come from the query string. */
  readonly path: `/${string}`;
  readonly summary: Bilingual;
  readonly params: Params;
  readonly answer: Output;
  /** `max-age` for public caches. Without it, the response must not be cached. */
  readonly cacheSeconds?: number;
};

/** One endpoint of the JSON API: its route, schemas, access level and handler. */
export type Operation = OperationSpec<StrictParams, z.ZodType> & {
  readonly for: "everyone" | "signed-in";
  readonly serve: (input: OperationInput) => Promise<OperationResult>;
};

type OperationHandler<Params extends z.ZodType, Output extends z.ZodType> =
  | {
      readonly for: "everyone";
      readonly act: (params: z.output<Params>) => Promise<z.input<Output>>;
    }
  | {
      readonly for: "signed-in";
      readonly act: (params: z.output<Params>, viewer: Viewer) => Promise<z.input<Output>>;
    };

/**
 * Defines an API endpoint that checks sign-in, validates its parameters and strips response fields that are not in its
 * schema.
 */
export const defineOperation = <Params extends StrictParams, Output extends z.ZodType>(
  spec: OperationSpec<Params, Output> & OperationHandler<Params, Output>,
): Operation => ({
  ...spec,
  serve: async ({ params, viewer }) => {
    if (spec.for === "everyone") return runOperation(spec, params, spec.act);
    const caller = await viewer();
    if (!caller) return { outcome: "signed-out" };
    return runOperation(spec, params, (parsed) => spec.act(parsed, caller));
  },
});

async function runOperation<Params extends StrictParams, Output extends z.ZodType>(
  spec: Pick<OperationSpec<Params, Output>, "params" | "answer">,
  params: OperationInput["params"],
  act: (parsed: z.output<Params>) => Promise<z.input<Output>>,
): Promise<OperationResult> {
  const parsed = spec.params.safeParse(params);
  if (!parsed.success) return toBadParameter(parsed.error);
  try {
    return { outcome: "answered", answer: spec.answer.parse(await act(parsed.data)) };
  } catch (error) {
    if (error instanceof UnknownCursor) return { outcome: "bad-parameter", parameter: "after", detail: error.message };
    throw error;
  }
}

function toBadParameter({ issues }: z.ZodError): OperationResult {
  const [issue] = issues;
  const parameter = issue?.code === "unrecognized_keys" ? issue.keys.at(0) : issue?.path.at(0)?.toString();
  return {
    outcome: "bad-parameter",
    parameter: parameter ?? "",
    detail: issue?.message ?? "",
  };
}

/** The result of routing: the operation with its path parameters, the methods the path allows, or no match. */
type RouteMatch =
  | {
      readonly outcome: "found";
      readonly operation: Operation;
      readonly params: Readonly<Record<string, string>>;
    }
  | { readonly outcome: "other-methods"; readonly methods: readonly string[] }
  | { readonly outcome: "nothing" };

const allowedMethods = { GET: ["GET", "HEAD"] } as const;

const parseParamName = (segment: string) => /^\{(\w+)\}$/u.exec(segment)?.[1];

const pathSegments = ({ path }: Pick<Operation, "path">): string[] => path.slice(1).split("/");

/** Finds the API operation for an HTTP method and the path segments after `/api/v1`. */
export function findOperation(operations: readonly Operation[], method: string, path: readonly string[]): RouteMatch {
  const pathMatches = operations.filter((candidate) => {
    const segments = pathSegments(candidate);
    return (
      segments.length === path.length &&
      segments.every((segment, index) =>
        parseParamName(segment) === undefined ? segment === path[index] : path[index] !== "",
      )
    );
  });
  const operation = pathMatches.find((candidate) => candidate.method === method);
  if (operation) return { outcome: "found", operation, params: extractPathParams(operation, path) };
  if (pathMatches.length === 0) return { outcome: "nothing" };
  return {
    outcome: "other-methods",
    methods: pathMatches.flatMap((candidate) => allowedMethods[candidate.method]),
  };
}

const extractPathParams = (operation: Operation, path: readonly string[]) =>
  Object.fromEntries(
    pathSegments(operation).flatMap((segment, index) => {
      const name = parseParamName(segment);
      return name === undefined ? [] : [[name, path[index] ?? ""]];
    }),
  );
