import type { APIGatewayProxyEventV2 } from "aws-lambda";
import * as providers from "#functions/adapters/providers.ts";
import type { SiteContact } from "#functions/platform/pure/page-context.ts";
import { readDefaultAlliance, readHelpLine } from "#functions/platform/setting.ts";
import type { OwnAlliance } from "#schemas/runtime/env.ts";

/** Keyed by `requestContext`, because the error page does not see the middlewares' copies of the event. */
const allianceByRequest = new WeakMap<object, OwnAlliance | undefined>();

export async function loadSiteContact({ requestContext }: APIGatewayProxyEventV2): Promise<void> {
  allianceByRequest.set(requestContext, await providers.ownAlliance.get().load());
}

/** Uses the host's settings if nothing was loaded: an error page must not depend on the table. */
export function siteContactOf({ requestContext }: APIGatewayProxyEventV2): SiteContact {
  const ownAlliance = allianceByRequest.has(requestContext)
    ? allianceByRequest.get(requestContext)
    : readDefaultAlliance();
  return { ownAlliance, helpLine: ownAlliance?.helpLine ?? readHelpLine() };
}
