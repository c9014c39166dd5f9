import { currentInvocation } from "./current-invocation.ts";

/**
 * Routes uncaught errors and unhandled rejections to the invocation that caused them, which fails while the host
 * continues. Errors outside any invocation go to `onHostError`.
 */
export function routeUncaughtErrors(onHostError: (error: unknown) => void): void {
  const onUncaught = (error: unknown) => {
    const invocation = currentInvocation.getStore();
    if (invocation) invocation.fail(error);
    else onHostError(error);
  };
  process.on("unhandledRejection", onUncaught);
  process.on("uncaughtException", onUncaught);
}
