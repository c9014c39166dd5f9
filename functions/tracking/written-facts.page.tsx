import {
  findPaperObstacle,
  listOpenFacts,
  isTypedLate,
  isDeclared,
} from "#functions/nominations/achievement-report/assisted-writing/paper-copy.rules.ts";
import { writingMessages } from "#functions/nominations/achievement-report/writing.messages.ts";
import type { ConfirmableFact } from "#functions/nominations/achievement-report/writing.rules.ts";
import { hasWholeScan } from "#functions/nominations/documents/whole-scan.rules.ts";
import { nominationMessages } from "#functions/nominations/dossier/nomination.messages.ts";
import { Button, ButtonLink } from "#functions/platform/components/forms/button.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { type TaskListItem, TaskList } from "#functions/platform/components/task-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { isPaperDossier } from "#schemas/nominations/assisted-writing.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { acceptsPaperCopy } from "#schemas/rules/provincial.rules.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import type { NominationView } from "./status.rules.ts";

const states = { open: "waiting", confirmed: "done", wrong: "fix" } as const satisfies Record<
  ConfirmableFact["state"],
  TaskListItem["state"]
>;

/** The confirmation of a dossier that was written on a cooperative's behalf, as a card of its own. */
export const FactConfirmationSection = (view: NominationView) =>
  view.facts.length === 0 ? null : (
    <section class="card" aria-labelledby="written">
      <h2 id="written">{getConfirmationTitle(view, usePageContext().language)}</h2>
      <FactConfirmation {...view} />
    </section>
  );

export function getConfirmationTitle(view: NominationView, language: Language): string {
  const { title, paper } = nominationMessages[language].writing;
  return describeConfirmation(view).isPaper ? paper.title : title;
}

function describeConfirmation({ nomination, season, files, now }: NominationView) {
  // After the last day, only the writer's declaration counts.
  const isLate = isTypedLate(season, nomination, toLocalDate(now));
  const needsDeclaration = isLate || hasWholeScan(files);
  return { isLate, needsDeclaration, isPaper: needsDeclaration || isPaperDossier(nomination) };
}

/** Renders the status of each fact, with a button to request or give confirmation. */
export function FactConfirmation(view: NominationView) {
  const { language } = usePageContext();
  const { nomination, facts, files, is } = view;
  const messages = nominationMessages[language].writing;
  const { isLate, needsDeclaration, isPaper } = describeConfirmation(view);
  const isOpen = listOpenFacts(facts, files, isLate).length > 0;
  const awaitsConfirmation = isOpen && !needsDeclaration;
  const mayDispute = !awaitsConfirmation && is.confirmer && facts.some(isDeclared);

  return (
    <>
      {isPaper && <p>{messages.paper.rule}</p>}
      {!isPaper && is.owner && <p>{is.writer ? messages.forWriter : messages.forOfficer}</p>}
      <TaskList items={facts.map((fact) => toTaskItem(fact, language))} />
      {awaitsConfirmation && <ConfirmationActions {...view} />}
      {mayDispute && (
        <a class="action" href={routes.nominationConfirm(nomination.id)}>
          {messages.dispute}
        </a>
      )}
      {isOpen && acceptsPaperCopy(nomination) && <PaperDeclaration {...view} isLate={isLate} />}
    </>
  );
}

function toTaskItem(fact: ConfirmableFact, language: Language): TaskListItem {
  return {
    title: writingMessages[language].facts[fact.name],
    hint: isDeclared(fact) ? writingMessages[language].declaredFact : fact.wrong,
    state: states[fact.state],
    stateLabel: nominationMessages[language].writing.states[isDeclared(fact) ? "declared" : fact.state],
  };
}

/** The writer asks, and an officer who is independent of the writer confirms. */
function ConfirmationActions({ nomination, is }: NominationView) {
  const messages = nominationMessages[usePageContext().language].writing;
  const confirmUrl = routes.nominationConfirm(nomination.id);
  const isAffiliatedOfficer = is.owner && !is.writer && !is.confirmer;

  return (
    <>
      {is.confirmer && (
        <ButtonLink href={confirmUrl} kind="secondary">
          {messages.confirm}
        </ButtonLink>
      )}
      {isAffiliatedOfficer && <p>{messages.affiliated}</p>}
      {is.writer && (
        <form method="post" action={confirmUrl}>
          <CsrfField />
          <Button kind="secondary">{messages.ask}</Button>
        </form>
      )}
    </>
  );
}

type DeclarationProps = NominationView & { readonly isLate: boolean };

function PaperDeclaration(props: DeclarationProps) {
  const { language, viewer } = usePageContext();
  const { nomination, facts, files, comparers, is, isLate } = props;
  const mayDeclare = comparers?.some(({ person }) => person.id === viewer?.person.id) ?? is.writer;
  if (!mayDeclare) return <ComparerNames {...props} />;

  const messages = nominationMessages[language].writing.paper;
  const obstacle = findPaperObstacle(facts, files);
  return (
    <>
      {!isLate && !hasWholeScan(files) && !isPaperDossier(nomination) && <h3>{messages.title}</h3>}
      <p>
        {comparers ? `${messages.mustCompare} ${messages.compareHow}` : messages.offer}{" "}
        {obstacle && <strong>{messages[obstacle]}</strong>}
      </p>
      {!obstacle && (
        <form method="post" action={routes.nominationConfirm(nomination.id)}>
          <CsrfField />
          <input type="hidden" name="onPaper" value={props.paperDigest} />
          <Button kind="secondary">{formatDeclarationLabel(props, language)}</Button>
        </form>
      )}
    </>
  );
}

/** Says who must compare the dossier with its signed papers. */
function ComparerNames({ comparers }: NominationView) {
  const messages = nominationMessages[usePageContext().language].writing.paper;
  if (!comparers) return null;

  // The national system's desk and administrators are asked only if the province has nobody.
  const firstRole = comparers[0]?.role.role;
  const names = comparers.filter(({ role }) => role.role === firstRole).map(({ person }) => person.name);
  return (
    <p>
      {messages.mustCompare}{" "}
      <strong>{names.length > 0 ? messages.comparers(names.join(", ")) : messages.noComparer}</strong>
    </p>
  );
}

function formatDeclarationLabel({ comparers, isLate, season }: DeclarationProps, language: Language): string {
  const messages = nominationMessages[language].writing.paper;
  if (comparers) return messages.compare;
  return isLate ? messages.declareLate(formatShortDate(season.closes)) : messages.declare;
}
