import * as z from "zod";

/** A Step Functions API operation: takes the unvalidated request and returns the JSON response. */
export type StatesOperation = (request: unknown) => Readonly<Record<string, unknown>>;

/** Defines an operation that validates its request first. Unknown fields are ignored. */
export const defineOperation =
  <In extends z.ZodType>(
    request: In,
    run: (request: z.output<In>) => Readonly<Record<string, unknown>>,
  ): StatesOperation =>
  (rawRequest) => {
    const parsed = request.safeParse(rawRequest);
    if (!parsed.success) throw new ApiError("ValidationException", z.prettifyError(parsed.error));
    return run(parsed.data);
  };

export const toEpochSeconds = (milliseconds: number): number => milliseconds / 1000;

/** A Step Functions API error. `name` is the AWS error type. */
export class ApiError extends Error {
  override readonly name: string;

  constructor(name: string, message: string) {
    super(message);
    this.name = name;
  }
}

const arnPrefix = "arn:aws:states:ap-southeast-1:000000000000";
const machineArnPattern = /^arn:aws:states:[^:]*:[^:]*:stateMachine:([^:]+)$/u;
const executionArnPattern = /^arn:aws:states:[^:]*:[^:]*:execution:([^:]+):([^:]+)$/u;
const validName = /^[^\s<>{}[\]?*"#%\\^|~`$&,;:/\p{Cc}]{1,80}$/u;

/** Returns a state machine's ARN. It depends only on the name, so it is known before creation. */
export const machineArnOf = (name: string): string => `${arnPrefix}:stateMachine:${name}`;

export const executionArnOf = (machine: string, name: string): string => `${arnPrefix}:execution:${machine}:${name}`;

/** Extracts the name from a state machine ARN, or throws InvalidArn. */
export function parseMachineName(arn: string): string {
  const name = machineArnPattern.exec(arn)?.[1];
  if (name === undefined) throw new ApiError("InvalidArn", `Invalid Arn: '${arn}'`);
  return name;
}

/** Returns `arn` if it is an execution ARN; otherwise throws InvalidArn. */
export function checkExecutionArn(arn: string): string {
  if (!executionArnPattern.test(arn)) throw new ApiError("InvalidArn", `Invalid Arn: '${arn}'`);
  return arn;
}

/** Returns `name` if it is valid for a state machine or an execution; otherwise throws InvalidName. */
export function checkName(name: string): string {
  if (!validName.test(name)) throw new ApiError("InvalidName", `Invalid Name: '${name}'`);
  return name;
}

export const pagingFields = {
  maxResults: z.int().min(0).max(1000).optional(),
  nextToken: z.string().min(1).optional(),
};

type PagingRequest = {
  readonly maxResults?: number | undefined;
  readonly nextToken?: string | undefined;
};

/** Returns the requested page size, 100 by default. */
export const pageSize = ({ maxResults }: PagingRequest): number =>
  maxResults === undefined || maxResults === 0 ? 100 : maxResults;

/** Decodes the cursor in `nextToken`, or returns `first` if there is none. */
export function decodeCursor<T>({ nextToken }: PagingRequest, type: z.ZodType<T>, first: T): T {
  if (nextToken === undefined) return first;
  try {
    return type.parse(JSON.parse(Buffer.from(nextToken, "base64url").toString()));
  } catch {
    throw new ApiError("InvalidToken", "Invalid Token: 'Invalid token'");
  }
}

/** Cuts a page from `entries`, fetched with one extra row, and builds `nextToken` if more remain. */
export function paginate<T>(entries: readonly T[], size: number, cursorOf: (last: T) => unknown) {
  const items = entries.slice(0, size);
  const last = items.at(-1);
  const hasMore = entries.length > size && last !== undefined;
  return {
    items,
    next: hasMore ? { nextToken: Buffer.from(JSON.stringify(cursorOf(last))).toString("base64url") } : {},
  };
}
