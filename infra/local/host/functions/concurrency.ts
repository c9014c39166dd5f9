import type { FunctionSpec } from "#functions/manifest.ts";

/**
 * Returns how many calls of a function the host runs at once. All functions share one heap, so those that need more
 * than the default memory on AWS get fewer.
 */
export const maxConcurrentCalls = ({
  concurrency,
  memory = 512,
}: Pick<FunctionSpec, "concurrency" | "memory">): number => concurrency ?? (memory > 512 ? 2 : 12);
