import { ButtonLink } from "../../platform/components/button.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { longDate, shortDate } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { amendmentWords } from "../../nominations/follow/nomination.messages.ts";
import type { Compared } from "./compared-file.rules.ts";
import type { Published, PublishedFacts } from "./published-facts.rules.ts";
import { CompareForm, scriptFor } from "./verify-form.page.tsx";
import { verifyWords } from "./verify.messages.ts";

type Props = Published & {
  readonly frame: Frame;
  /** How many are honoured, in words. */
  readonly count: string;
  /** What the visitor's file is, when one was compared. */
  readonly compared: Compared | undefined;
};

/** Whether a paper is real: what was issued under its number, by whom, for whom. */
export const VerifiedDecisionPage = (props: Props) => {
  const { frame, number, facts, file, compared } = props;
  const { language } = frame;
  const words = verifyWords[language];
  return (
    <Layout frame={frame} title={words.title(number)} {...scriptFor(compared?.outcome)}>
      {compared && <ComparedNotice frame={frame} compared={compared} />}
      <PageHead title={words.title(number)} lead={facts?.subject} />
      <Standing {...props} />
      {frame.mock && (
        <Notice kind="warning" title={words.mockTitle}>
          <p>{words.mock}</p>
        </Notice>
      )}
      {facts && <Facts {...props} facts={facts} />}
      {file && (
        <section aria-labelledby="issued-file">
          <h2 id="issued-file">{words.fileTitle}</h2>
          <p>
            <ButtonLink href={`${pathOf(frame)}/decision.pdf`}>{words.file}</ButtonLink>
          </p>
          <details>
            <summary>{words.digest}</summary>
            <p>
              <code>{file.sha256}</code>
            </p>
            <p class="hint">{words.digestHint}</p>
          </details>
        </section>
      )}
      {file && <CompareForm frame={frame} action={pathOf(frame)} size={file.bytes.length} />}
      <p>
        <a href="/verify">{words.again}</a>
      </p>
    </Layout>
  );
};

type Shown = Pick<Props, "frame"> & { readonly facts: PublishedFacts };
type Listed = Shown & Pick<Props, "count" | "units">;

/** What the signed file says, as it reads today. */
const Facts = ({ frame, facts, count, units }: Listed) => {
  const { language } = frame;
  const words = verifyWords[language];
  return (
    <>
      <SummaryList
        rows={[
          { label: words.numberRow, value: facts.number },
          { label: words.date, value: longDate(facts.date, language) },
          { label: words.signer, value: facts.signer },
          {
            label: words.state,
            value:
              facts.state === "published" ? words.standings[facts.standing] : words.states.issued,
          },
        ]}
      />
      <Amends frame={frame} facts={facts} />
      <h2>{facts.amends ? words.concerned(count) : words.awardees(count)}</h2>
      {facts.amendedBy.length > 0 && <p class="hint">{words.asNow}</p>}
      <Awardees frame={frame} facts={facts} count={count} units={units} />
    </>
  );
};

/** The decision that this one amends, with the way there. */
const Amends = ({ frame: { language }, facts: { amends } }: Shown) => {
  const words = verifyWords[language];
  return (
    amends && (
      <p>
        {words.amends[amends.act]}{" "}
        <a href={amends.path}>
          {amendmentWords[language].related(amends.number, shortDate(amends.date))}
        </a>
        .
      </p>
    )
  );
};

/** What was amended or taken back since, by which decisions, first of all. */
const Changed = ({ frame: { language }, facts }: Shown) => {
  const words = verifyWords[language];
  return (
    <Notice
      kind={facts.standing === "amended" ? "warning" : "problem"}
      title={words.changedTitles[facts.standing]}
    >
      <p>{words.realBody(shortDate(facts.date), facts.signer)}</p>
      {facts.amendedBy.map(({ act, number, date, path }) => (
        <p>
          {amendmentWords[language].amendedBy[act]}{" "}
          <a href={path}>{amendmentWords[language].related(number, shortDate(date))}</a>.
        </p>
      ))}
    </Notice>
  );
};

const Standing = ({ frame, facts, proof }: Props) => {
  const words = verifyWords[frame.language];
  if (proof !== "confirmed" || !facts) {
    const { title, next } = words.proofs[proof];
    return (
      <Notice kind={proof === "awaited" ? "info" : "problem"} title={title}>
        <p>{next}</p>
      </Notice>
    );
  }
  if (facts.amendedBy.length > 0) return <Changed frame={frame} facts={facts} />;
  return (
    <Notice kind="done" title={words.real}>
      <p>{words.realBody(shortDate(facts.date), facts.signer)}</p>
    </Notice>
  );
};

const Awardees = ({ frame, facts, count, units }: Listed) => {
  const words = verifyWords[frame.language];
  const { awardees } = facts;
  const columns = [
    { key: "name", title: words.name },
    ...(awardees.some(({ kind }) => kind) ? [{ key: "kind", title: words.kind } as const] : []),
    ...(awardees.some(({ place }) => place) ? [{ key: "place", title: words.place } as const] : []),
  ] as const;
  return (
    <DataTable
      caption={facts.amends ? words.concerned(count) : words.awardees(count)}
      captionHidden
      columns={columns}
      rows={awardees.map(({ name, kind = "", place = "", revokedBy }, index) => ({
        name:
          revokedBy === undefined ? (
            <>
              {`${index + 1}. `}
              <OfUnit name={name} unit={units[index]} />
            </>
          ) : (
            <>
              {`${index + 1}. `}
              <s>{name}</s>
              {` – ${words.revokedLine(revokedBy)}`}
            </>
          ),
        kind,
        place,
      }))}
    />
  );
};

/** A unit leads to all that it was awarded. */
const OfUnit = ({ name, unit }: { readonly name: string; readonly unit: string | undefined }) =>
  unit === undefined ? <>{name}</> : <a href={`/units/${unit}/awards`}>{name}</a>;

type ComparedNoticeProps = { readonly frame: Frame; readonly compared: Compared };

const kinds = {
  same: "done",
  appended: "problem",
  different: "problem",
  linked: "warning",
} as const;

/** What a visitor's file is, said first on the page. */
const ComparedNotice = ({ frame, compared }: ComparedNoticeProps) => {
  const words = verifyWords[frame.language];
  if (compared.outcome === "before" || compared.outcome === "other") {
    const { title, next } = words.compared[compared.outcome];
    const { number, path } = compared.decision;
    return (
      <Notice kind="warning" title={title}>
        <p>{next(number)}</p>
        <p>
          <a href={path}>{words.seeOther(number)}</a>
        </p>
      </Notice>
    );
  }
  const { title, next } = words.compared[compared.outcome];
  return (
    <Notice kind={kinds[compared.outcome]} title={title}>
      <p>{next}</p>
    </Notice>
  );
};
