import { awardOf } from "../../../schemas/catalogue/awards.ts";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { PledgeFacts } from "../../campaigns/pledge-facts.page.tsx";
import { pledgeWords } from "../../campaigns/pledge.messages.ts";
import { ScoreTable } from "../scores.page.tsx";
import { totalOf } from "../scores/scores.rules.ts";
import { scoreWords } from "../scores/scores.messages.ts";
import { dossierWords } from "../dossier.messages.ts";
import { nominationWords } from "./nomination.messages.ts";
import type { NominationView } from "./standing.rules.ts";
import { DossierFiles } from "../dossier-parts.page.tsx";

/** What the nomination says, and its papers as they are now. */
export const NominationFacts = ({
  frame,
  nomination,
  season,
  owner,
  list,
  pledge,
}: NominationView) => {
  const { language } = frame;
  const words = nominationWords[language];
  const labels = dossierWords[language];
  const { nominee, achievements, earlierAwards } = nomination;
  const text = (value: string) => (value === "" ? <span class="muted">{labels.none}</span> : value);
  const files = list.slots.flatMap((entry) => entry.files);
  return (
    <>
      <section aria-labelledby="about">
        <h2 id="about">{words.about}</h2>
        <SummaryList
          rows={[
            { label: labels.award, value: awardOf(nomination.award).name[language] },
            { label: labels.season, value: season.name },
            { label: labels.organisation, value: owner.name },
            ...(nominee.position === undefined
              ? []
              : [{ label: labels.fields.position, value: nominee.position }]),
            { label: labels.fields.achievements, value: text(achievements) },
            { label: labels.fields.earlierAwards, value: text(earlierAwards) },
          ]}
        />
      </section>
      {pledge && (
        <section aria-labelledby="pledge">
          <h2 id="pledge">{pledgeWords[language].title}</h2>
          <PledgeFacts language={language} pledge={pledge} lines={nomination.scoreSheet?.lines} />
        </section>
      )}
      {nomination.scoreSheet && (
        <section aria-labelledby="scores">
          <h2 id="scores">{scoreWords[language].tableTitle}</h2>
          <details>
            <summary>
              {scoreWords[language].inAll(totalOf(nomination.scoreSheet.lines, "self") ?? "–")}
            </summary>
            <ScoreTable
              language={language}
              sheet={nomination.scoreSheet}
              draft={nomination.dossierVersion === 0}
            />
          </details>
        </section>
      )}
      <section aria-labelledby="files">
        <h2 id="files">{words.files}</h2>
        {files.length === 0 ? (
          <p class="muted">{words.noFiles}</p>
        ) : (
          <DossierFiles
            language={language}
            files={files}
            at={`/nominations/${nomination.id}/files`}
          />
        )}
      </section>
    </>
  );
};
