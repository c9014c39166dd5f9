import * as providers from "#functions/adapters/providers.ts";
import { notRecorded } from "#functions/platform/forms/late-answer.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { NotFound } from "#functions/platform/pure/errors.ts";
import { findOwnerSeat } from "#functions/platform/pure/permissions.ts";
import { seeOther, type Reply } from "#functions/platform/reply.ts";
import { page, type SignedInRequest } from "#functions/serving/page.ts";
import { linkTokenPlaceholder, type Mail } from "#schemas/messaging/mail.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Person } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import { addSeconds } from "#schemas/values/dates.ts";
import { isEditable } from "../../dossier/editing.rules.ts";
import { loadNominationForAuthor, loadReadableNomination } from "../../dossier/find-nomination.ts";
import { buildMailsForOfficers } from "../../dossier/recipients.ts";
import { handleFactConfirmation } from "./check-facts.ts";
import { factsAskedMail } from "./confirm.mails.ts";
import { mayConfirmFacts } from "./confirmer.rules.ts";
import { declarePaperCopy } from "./declare-paper-copy.ts";
import { takeOverDossier } from "./take-over.ts";

const dependencies = [
  providers.clock,
  providers.hasher,
  providers.mailer,
  providers.nominations,
  providers.publicUrl,
  providers.registry,
];

type ConfirmationDeps = DepsFrom<typeof dependencies>;
type ConfirmationRequest = SignedInRequest<{ id: string }>;

/**
 * Handles confirmation of a dossier written on a cooperative's behalf. The writer's POST emails each officer a
 * confirmation link, and a signed-in officer gets the confirmation page itself. The province's office also posts here
 * to declare it a copy of signed papers, or to take it over.
 */
export async function askToConfirm(deps: ConfirmationDeps, request: ConfirmationRequest): Promise<Reply> {
  const { viewer, params, method, form } = request;
  if (method === "POST" && form.has("onPaper")) return declareOnPaper(deps, request);
  if (method === "POST" && form.has("takeOver")) return takeOver(deps, request);

  const { nomination, seat } = await loadNominationForAuthor(deps, viewer, params.id);
  if (!nomination.writing) throw new NotFound(`Nomination ${nomination.id} was not written on a cooperative's behalf`);

  if (findOwnerSeat(viewer, nomination)) {
    const filesUrl = routes.nominationFiles(nomination.id);
    return handleFactConfirmation(deps, request, nomination, { person: viewer.person, seat, filesUrl });
  }

  if (method === "GET") return seeOther(routes.nomination(nomination.id));
  if (!isEditable(nomination)) return notRecorded(request.pageContext, routes.nomination(nomination.id));
  return askOfficers(deps, nomination, viewer.person);
}

async function declareOnPaper(deps: ConfirmationDeps, { viewer, params, form }: ConfirmationRequest): Promise<Reply> {
  const nomination = await loadReadableNomination(deps, viewer, params.id);
  const said = await declarePaperCopy(deps, nomination, { viewer, seen: form.get("onPaper") });
  return seeOther(`${routes.nomination(nomination.id)}?said=${said}`);
}

async function takeOver(deps: ConfirmationDeps, { viewer, params, form }: ConfirmationRequest): Promise<Reply> {
  const nomination = await loadReadableNomination(deps, viewer, params.id);
  return takeOverDossier(deps, nomination, { viewer, seenWriterId: form.get("takeOver") });
}

async function askOfficers(deps: ConfirmationDeps, nomination: Nomination, writer: Person): Promise<Reply> {
  const mails = await buildConfirmationMails(deps, nomination, writer);
  await deps.mailer.send(...mails);
  return seeOther(`${routes.nomination(nomination.id)}?said=${mails.length > 0 ? "asked" : "nobody"}`);
}

const linkLifetimeSeconds = 60 * 86_400;

/** Builds an email with a personal link for each officer who is independent of the writer. */
async function buildConfirmationMails(
  deps: ConfirmationDeps,
  nomination: Nomination,
  writer: Person,
): Promise<readonly Mail[]> {
  const seat = { role: "officer", organisationId: nomination.ownerId } as const;
  const link = `${deps.publicUrl}${routes.factsLink(linkTokenPlaceholder)}`;
  const expires = addSeconds(deps.clock.now(), linkLifetimeSeconds);
  const mails = await buildMailsForOfficers(deps, nomination, (facts) => ({
    ...factsAskedMail(facts, { writer: writer.name, link }),
    link: {
      purpose: "facts",
      subjectId: nomination.id,
      occasion: nomination.version,
      ...seat,
      personId: facts.to.id,
      email: facts.to.email,
      expires,
    },
  }));

  const officers = await deps.registry.findPeople(mails.map(({ to }) => to.personId));
  const independent = officers.filter((one) => mayConfirmFacts(nomination, writer, one));
  return mails.filter(({ to }) => independent.some(({ id }) => id === to.personId));
}

export const handler = page({
  name: "ask-to-confirm",
  for: audiences.dossierReaders,
  run: inject(dependencies, askToConfirm),
});
