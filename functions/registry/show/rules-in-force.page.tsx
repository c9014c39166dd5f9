import { awardCodes } from "../../../schemas/catalogue/awards.ts";
import type { Language, LocalDate } from "../../../schemas/primitives.ts";
import type { VoteRegulation } from "../../../schemas/vote-regulation.ts";
import { DataTable } from "../../platform/components/data-table.tsx";
import { StateTag } from "../../platform/components/state-tag.tsx";
import { awardTitle } from "../../nominations/past-awards.rules.ts";
import { ruleFor } from "../../votes/applicable-rule.rules.ts";
import { describePassing, describeSource } from "../../votes/describe-rule.rules.ts";
import { regulateWords } from "../regulate/regulate.messages.ts";
import { votingBodiesOf } from "../regulate/regulation.rules.ts";

type Props = {
  readonly language: Language;
  readonly day: LocalDate;
  readonly regulations: readonly VoteRegulation[];
};

/** The share that each body needs today, with the unconfirmed ones flagged. Awards with the same rule share a row. */
export const RulesInForce = ({ language, day, regulations }: Props) => {
  const { inForce: messages, bodyNames } = regulateWords[language];
  const rules = awardCodes.flatMap((award) =>
    votingBodiesOf(award).map((body) => {
      const rule = ruleFor({ body }, award, day, regulations);
      return {
        award,
        body,
        passing: describePassing(rule.passing, language),
        source: describeSource(rule, language),
        confirmed: rule.unconfirmed === undefined,
      };
    }),
  );
  const groups = Map.groupBy(rules, ({ body, passing, source }) => `${body} ${passing} ${source}`);
  return (
    <>
      <h3>{messages.title}</h3>
      {rules.some(({ confirmed }) => !confirmed) && <p>{messages.hint}</p>}
      <DataTable
        caption={messages.title}
        captionHidden
        columns={[
          { key: "body", title: messages.body },
          { key: "passing", title: messages.passing },
          { key: "source", title: messages.source },
        ]}
        rows={[...groups.values()].flatMap((group) =>
          group.slice(0, 1).map(({ body, passing, source, confirmed }) => ({
            body: (
              <div>
                {bodyNames[body]}
                <span class="facts">
                  {group.map(({ award }) => awardTitle(award, language)).join("; ")}
                </span>
              </div>
            ),
            passing,
            source: (
              <div>
                <StateTag
                  shape={confirmed ? "tick" : "ring"}
                  text={confirmed ? messages.confirmed : messages.unconfirmed}
                />
                <span class="facts">{source}</span>
              </div>
            ),
          })),
        )}
      />
    </>
  );
};
