import { answerSettled } from "#functions/platform/forms/late-answer.ts";
import { Forbidden } from "#functions/platform/pure/errors.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { actorFromSeat } from "#functions/platform/pure/permissions.ts";
import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { PageRequest } from "#functions/serving/page.ts";
import { serveForm } from "#functions/serving/serve-form.ts";
import type { Mail } from "#schemas/messaging/mail.ts";
import { FactName } from "#schemas/nominations/assisted-writing.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Person, PersonRole } from "#schemas/registry/registry.ts";
import { currentFiles } from "../../documents/file-order.rules.ts";
import { changeDraft } from "../../dossier/change-draft.ts";
import { isEditable } from "../../dossier/editing.rules.ts";
import { buildMailsForWriter } from "../../dossier/recipients.ts";
import { writingMessages } from "../writing.messages.ts";
import { type ConfirmableFact, listConfirmableFacts } from "../writing.rules.ts";
import { factsAnsweredMail } from "./confirm.mails.ts";
import { confirmMessages } from "./confirm.messages.ts";
import { ConfirmFactsPage } from "./confirm.page.tsx";
import { factsForm, isRecordedAnswer, selectNewFactAnswers, toFactAnswers } from "./confirm.rules.ts";
import { findIndependentWriter } from "./find-writer.ts";
import { isDeclared } from "./paper-copy.rules.ts";

type ConfirmationDeps = Pick<Deps, "clock" | "hasher" | "mailer" | "nominations" | "publicUrl" | "registry">;

/** The confirming officer, and the base URL of the dossier's files. */
type ConfirmingOfficer = {
  readonly person: Person;
  readonly seat: Pick<PersonRole, "personId" | "role" | "organisationId">;
  readonly filesUrl: string;
};

/**
 * Shows a dossier written on a cooperative's behalf, fact by fact (GET), and records whether its officer confirms or
 * disputes each fact (POST).
 */
export async function handleFactConfirmation(
  deps: ConfirmationDeps,
  request: Pick<PageRequest, "pageContext" | "method" | "form" | "query">,
  nomination: Nomination,
  { person, seat, filesUrl }: ConfirmingOfficer,
): Promise<Reply> {
  const { pageContext, method, form, query } = request;
  const { nominations, registry, hasher } = deps;
  const files = await nominations.listFiles(nomination.id);
  const facts = listConfirmableFacts(nomination, files, hasher);
  const [unit, writer] = await Promise.all([
    registry.findOrganisation(nomination.ownerId),
    findIndependentWriter(deps, nomination, person),
  ]);
  if (!writer)
    throw new Forbidden(
      `The writer of nomination ${nomination.id} is unknown or not independent of the confirming officer`,
    );
  const definition = factsForm(pageContext.language);
  const pageProps = {
    form: definition.blank(),
    nomination,
    facts,
    filesUrl,
    unit: unit?.name ?? "",
    writer: writer.name,
    files: currentFiles(files),
  };
  if (method === "GET" && !isEditable(nomination))
    return htmlReply(pageContext, ConfirmFactsPage, { ...pageProps, notice: "notEditable" });
  const notice = method === "GET" ? chooseNotice(facts, query.has("said")) : undefined;
  return serveForm(request, {
    form: definition,
    render: (state) => ConfirmFactsPage({ ...pageProps, form: state, notice }),
    save: async (values, posted) => {
      const answers = toFactAnswers(values, form);
      if (answers.length === 0) return { errors: { nominee: confirmMessages[pageContext.language].errors.choose } };

      const changed = await changeDraft(deps, nomination.id, (latest) =>
        buildAnswerChange(deps, latest, answers, { person, seat }),
      );
      if (changed.outcome === "not-editable") {
        const isRepeat = answers.every((answer) => isRecordedAnswer(answer, facts));
        return answerSettled(pageContext, pagePathname(pageContext), { isRepeat, form: posted });
      }
      await deps.mailer.sendQueued(...(changed.mails ?? []));
      const stale = answers.some(({ name, seen }) => facts.find((fact) => fact.name === name)?.digest !== seen);
      return stale
        ? htmlReply(pageContext, ConfirmFactsPage, { ...pageProps, notice: "changed" }, 409)
        : `${pagePathname(pageContext)}?said=yes`;
    },
  });
}

/** Returns undefined if the answers add nothing. */
async function buildAnswerChange(
  deps: ConfirmationDeps,
  nomination: Nomination,
  answers: ReturnType<typeof toFactAnswers>,
  { person, seat }: Pick<ConfirmingOfficer, "person" | "seat">,
) {
  const at = deps.clock.now();
  const files = await deps.nominations.listFiles(nomination.id);
  const listFacts = (one: Nomination) => listConfirmableFacts(one, files, deps.hasher);
  const checked = selectNewFactAnswers(answers, listFacts(nomination), { personId: person.id, at });
  if (!nomination.writing || Object.keys(checked).length === 0) return undefined;

  const writing = { ...nomination.writing, checked: { ...nomination.writing.checked, ...checked } };
  const after = { ...nomination, writing, updatedAt: at };
  const confirmed = FactName.options.filter((name) => checked[name] && checked[name].wrong === undefined);
  const wrong = formatDisputes(FactName.options.map((name) => ({ name, wrong: checked[name]?.wrong })));
  const event = {
    kind: wrong.length > 0 ? "facts-disputed" : "facts-confirmed",
    at,
    actor: actorFromSeat(seat),
    facts: { facts: confirmed.join(" "), ...(wrong.length > 0 && { reason: wrong.join("; ") }) },
  } as const;

  // The email's id has the version that this change will get.
  const mails = await buildWriterMails(deps, { ...after, version: after.version + 1 }, listFacts(after), person);
  return { after, events: [event], mails };
}

/** Formats the officer's comment on each disputed fact. */
const formatDisputes = (facts: readonly Pick<ConfirmableFact, "name" | "wrong">[]): string[] =>
  facts.flatMap(({ name, wrong }) => (wrong === undefined ? [] : [`${writingMessages.vi.facts[name]}: ${wrong}`]));

function chooseNotice(facts: ReturnType<typeof listConfirmableFacts>, answered: boolean) {
  if (facts.every(({ state }) => state === "confirmed")) return facts.some(isDeclared) ? "declared" : "all";
  if (!answered) return undefined;
  return facts.some(({ state }) => state === "open") ? "part" : "told";
}

/** The writer hears the outcome once every fact has been answered. */
async function buildWriterMails(
  deps: ConfirmationDeps,
  nomination: Nomination,
  facts: readonly ConfirmableFact[],
  officer: Person,
): Promise<Mail[]> {
  if (facts.some(({ state }) => state === "open")) return [];
  const wrong = formatDisputes(facts);
  return await buildMailsForWriter(deps, nomination, (context) =>
    factsAnsweredMail(context, { by: officer.name, wrong }),
  );
}
