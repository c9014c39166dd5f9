import type { APIGatewayProxyEventV2 } from "aws-lambda";
import * as providers from "#functions/adapters/providers.ts";
import { inject } from "#functions/platform/inject.ts";
import { reportHandledError } from "#functions/platform/report-failure.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { type LostWork, restoreNoticeSeconds } from "#schemas/runtime/operation.ts";
import { addSeconds } from "#schemas/values/dates.ts";

/** Keyed by `requestContext`, because the error page does not see the middlewares' copies of the event. */
const lossByRequest = new WeakMap<object, LostWork | undefined>();

export const recentLossOf = ({ requestContext }: APIGatewayProxyEventV2): LostWork | undefined =>
  lossByRequest.get(requestContext);

/** Only reports a failure, because an error page must not depend on the table. */
export async function rememberRecentLoss({ requestContext }: APIGatewayProxyEventV2): Promise<void> {
  try {
    lossByRequest.set(requestContext, await inject([providers.clock, providers.lostWork], findRecentLoss)(undefined));
  } catch (error) {
    reportHandledError(error, "Look for a recent restore");
  }
}

export async function findRecentLoss({
  clock,
  lostWork,
}: Pick<Deps, "clock" | "lostWork">): Promise<LostWork | undefined> {
  const loss = await lostWork.find();
  return loss && clock.now() < addSeconds(loss.until, restoreNoticeSeconds) ? loss : undefined;
}
