import { formatAwardeeCount } from "#functions/nominations/letters/grant.rules.ts";
import { Fold } from "#functions/platform/components/fold.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { issuedMessages } from "#functions/platform/messages/issued.messages.ts";
import { longListMessages } from "#functions/platform/messages/long-list.messages.ts";
import { shortAwardName } from "#schemas/catalogue/awards.ts";
import type { ListedNomination } from "#schemas/nominations/nomination.ts";
import type { Language } from "#schemas/primitives.ts";
import { routes } from "#schemas/routes/routes.ts";
import { printedNominee } from "#schemas/rules/decisions/issued-award.rules.ts";
import { taskMessages } from "./home.messages.ts";

type Props = {
  readonly awards: readonly ListedNomination[];
  /** The unit has further nominations, so the awards have no known total. */
  readonly isCut: boolean;
  readonly caption: string;
  /** The panel opens the page, and so holds its `h1`. */
  readonly isFirst: boolean;
};

const maxUnfoldedNames = 6;

export function NewAwards({ awards, isCut, caption, isFirst }: Props) {
  const { language } = usePageContext();
  const messages = taskMessages[language].awards;
  const { congratulations, number, downloadCertificate } = issuedMessages[language];
  const Heading = isFirst ? "h1" : "h2";
  return (
    <div class="ceremony">
      <div>
        <p class="over">{`${congratulations} ${caption}`}</p>
        <Heading>{isCut ? messages.some : formatHeadline(awards, language)}</Heading>
        {isCut && (
          <p class="lead">
            {taskMessages[language].sentCut} <a href={routes.nominations()}>{taskMessages[language].sentMore}</a>
          </p>
        )}
      </div>
      <div>
        {[...Map.groupBy(awards, ({ decisionId }) => decisionId)].map(
          ([id, [first, ...others]]) =>
            first && (
              <section>
                <div class="slot-head">
                  <h2>
                    {shortAwardName(first.award)[language]}{" "}
                    <span class="facts optional">{`${number} ${first.decisionNumber ?? ""}`}</span>
                  </h2>
                  {id !== undefined && (
                    <p class="action">
                      <a href={routes.decisionCertificatesPdf(id)} download="">
                        {downloadCertificate}
                      </a>
                    </p>
                  )}
                </div>
                <Awardees awards={[first, ...others.slice(0, maxUnfoldedNames - 1)]} />
                {others.length >= maxUnfoldedNames && (
                  <Fold title={longListMessages[language].others(others.length - maxUnfoldedNames + 1)}>
                    <Awardees awards={others.slice(maxUnfoldedNames - 1)} />
                  </Fold>
                )}
              </section>
            ),
        )}
      </div>
    </div>
  );
}

function formatHeadline(awards: Props["awards"], language: Language): string {
  const messages = taskMessages[language].awards;
  const [first, ...others] = awards;
  if (first && others.length === 0) return messages.named(printedNominee(first).name);
  return messages.title(formatAwardeeCount(awards, language), awards.length);
}

const Awardees = ({ awards }: Pick<Props, "awards">) => (
  <ul class="roster">
    {awards.map((award) => (
      <li>
        <a href={routes.nomination(award.id)}>{printedNominee(award).name}</a>{" "}
        <span class="facts">
          {[printedNominee(award).position, award.amendedLine?.place?.to].filter(Boolean).join(", ")}
        </span>
      </li>
    ))}
  </ul>
);
