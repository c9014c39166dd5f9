import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page } from "#functions/serving/page.ts";
import { loadRegister, type RegisterRequest } from "./load-register.ts";
import { RegisterPage } from "./register.page.tsx";

const dependencies = [
  providers.awardRegister,
  providers.clock,
  providers.decisions,
  providers.earlierAwards,
  providers.nominations,
  providers.registry,
  providers.submissions,
];

const linesPerPage = 100;

/** Shows who holds which award today, for a year, a unit or a decision. */
export async function showRegister(deps: DepsFrom<typeof dependencies>, request: RegisterRequest): Promise<Reply> {
  const slice = { limit: linesPerPage, cursor: request.query.get("after") ?? undefined };
  return htmlReply(request.pageContext, RegisterPage, await loadRegister(deps, request, slice));
}

export const handler = page({
  name: "show-register",
  for: audiences.registerReaders,
  run: inject(dependencies, showRegister),
});
