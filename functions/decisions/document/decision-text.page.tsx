import { SampleStamp } from "#functions/platform/components/documents/sample-stamp.tsx";
import { FoldedList } from "#functions/platform/components/folded-list.tsx";
import { decisionDocumentText } from "#functions/platform/messages/decision-document.messages.ts";
import type { DecisionDocument, PrintedAwardee } from "#schemas/documents/document.ts";
import { nationalHeading } from "#schemas/documents/national-heading.ts";

type Props = { readonly paper: DecisionDocument };

/** Renders the full text of a decision document as HTML, always in Vietnamese. */
export const DecisionText = ({ paper }: Props) => (
  <div class="paper" lang="vi">
    <div class="letterhead">
      <strong>{paper.issuer.join("\n")}</strong>
      <strong>
        {nationalHeading.name}
        <br />
        {nationalHeading.motto}
      </strong>
      <span>{decisionDocumentText.number(paper.number, paper.code)}</span>
      <em>{decisionDocumentText.placeAndDate(paper.place, paper.date)}</em>
    </div>
    <p class="centred">
      <strong>{decisionDocumentText.decision}</strong>
      <br />
      <strong>{paper.subject}</strong>
    </p>
    <p class="centred">
      <strong>{paper.authority}</strong>
    </p>
    {paper.bases.map((basis, index) => (
      <p>
        <em>{`${basis}${index === paper.bases.length - 1 ? "." : ";"}`}</em>
      </p>
    ))}
    <p class="centred">
      <strong>{decisionDocumentText.decides}</strong>
    </p>
    {paper.articles.map(({ paragraphs, awardees }, index) => (
      <>
        {paragraphs.map((text, paragraphIndex) => (
          <p>
            {paragraphIndex === 0 && <strong>{decisionDocumentText.article(index + 1)}</strong>}
            {text}
          </p>
        ))}
        {awardees && (
          <ol>
            {awardees.map((awardee) => (
              <li>{renderAwardee(awardee)}</li>
            ))}
          </ol>
        )}
      </>
    ))}
    <p class="signed">
      {[paper.signature.above, paper.signature.instead].map(
        (line) =>
          line !== undefined && (
            <>
              <strong>{line}</strong>
              <br />
            </>
          ),
      )}
      <strong>{paper.signature.title}</strong>
      {paper.mode === "mock" && <SampleStamp issuer={paper.issuer} />}
      <strong>{paper.signature.name}</strong>
    </p>
    <p class="hint">{decisionDocumentText.recipients(paper.recipients)}</p>
    {paper.appendix && (
      <>
        <p class="centred">
          <strong>{decisionDocumentText.appendix}</strong>
          <br />
          <strong>{paper.appendix.title}</strong>
        </p>
        <FoldedList
          items={paper.appendix.rows}
          render={(rows) => (
            <ol>
              {rows.map((awardee) => (
                <li>{renderAwardee(awardee)}</li>
              ))}
            </ol>
          )}
        />
      </>
    )}
  </div>
);

const renderAwardee = ({ name, kind, place, merit, note }: PrintedAwardee) => (
  <>
    <strong>{name}</strong>
    {[kind, place, note].flatMap((part) => (part === undefined ? [] : [`, ${part}`])).join("")}
    {merit !== undefined && decisionDocumentText.merit(merit)}
  </>
);
