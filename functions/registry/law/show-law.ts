import { buildLegalRegister } from "../../../schemas/law/legal-register.rules.ts";
import { toLocalDate } from "../../../schemas/values/dates.ts";
import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInRequest } from "../../platform/page.ts";
import { audiences } from "../../platform/pure/audiences.ts";
import { htmlReply, type Reply } from "../../platform/reply.ts";
import { LawPage } from "./law.page.tsx";

const dependencies = [providers.clock, providers.registry];

/** Shows the legal register, and the exceptions to competence of seasons that have not closed. */
export async function showLaw(
  { clock, registry }: DepsFrom<typeof dependencies>,
  { pageContext, query }: SignedInRequest,
): Promise<Reply> {
  const day = toLocalDate(clock.now());
  const [changes, seasons] = await Promise.all([registry.listLegalChanges(), registry.listSeasons()]);
  return htmlReply(pageContext, LawPage, {
    day,
    register: buildLegalRegister(changes),
    seasons: seasons.filter(({ closes }) => day <= closes),
    isSaved: query.get("said") === "saved",
  });
}

export const handler = page({
  name: "show-law",
  for: audiences.desk,
  run: inject(dependencies, showLaw),
});
