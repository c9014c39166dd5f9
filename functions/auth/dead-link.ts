import { type PageContext, minimalPageContext } from "#functions/platform/pure/page-context.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import { nationalAllianceId } from "#schemas/catalogue/national-alliance.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import { deskSeat } from "#schemas/work/obligation.ts";
import { LinkProblemPage } from "./link-problem.page.tsx";
import type { DeadLinkReason } from "./resolve-link.ts";

/** Responds 410 with a page that explains why an emailed link no longer works and whom to contact. */
export async function showDeadLink(
  deps: Pick<Deps, "clock" | "registry">,
  pageContext: PageContext,
  reason: DeadLinkReason,
  refusal?: string,
): Promise<Reply> {
  return deadLinkReply(pageContext, reason, await loadDeskContact(deps), refusal);
}

/** Without a contact, the page names the desk's department. It repeats neither the link nor its token. */
export const deadLinkReply = (
  { language, helpLine, ownAlliance, postedForm, linkDraft }: PageContext,
  why: DeadLinkReason,
  contact?: Contact,
  refusal?: string,
): Promise<Reply> =>
  htmlReply(
    { ...minimalPageContext(language, { helpLine, ownAlliance }), linkDraft },
    LinkProblemPage,
    { why, contact, postedForm, refusal },
    410,
  );

/** A person whom the link's recipient can contact for help. */
type Contact = { readonly name: string; readonly organisation: string };

/** Loads the current holder of the appraisal desk seat. Returns undefined if the seat is vacant. */
export async function loadDeskContact({
  registry,
  clock,
}: Pick<Deps, "clock" | "registry">): Promise<Contact | undefined> {
  const [[first], organisation] = await Promise.all([
    registry.listSeatHolders(deskSeat, toLocalDate(clock.now())),
    registry.findOrganisation(nationalAllianceId),
  ]);
  return first && organisation && { name: first.person.name, organisation: organisation.name };
}
