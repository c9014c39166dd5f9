import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { OperationPage } from "./operation.page.tsx";

const dependencies = [providers.mode, providers.operation];

/** Shows the configured seal and help line, and how the operator changes them. */
async function showOperation(
  { mode, operation }: DepsFrom<typeof dependencies>,
  { pageContext }: SignedInRequest,
): Promise<Reply> {
  const { certificateExpiresAt } = await operation.load();
  return htmlReply(pageContext, OperationPage, {
    isExternal: mode === "external",
    certificateExpiresAt,
  });
}

export const handler = page({
  name: "show-operation",
  for: audiences.desk,
  run: inject(dependencies, showOperation),
});
