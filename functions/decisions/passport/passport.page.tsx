import type { ScannedCode } from "../../../schemas/papers/paper.ts";
import type { LocalDate } from "../../../schemas/primitives.ts";
import type { Organisation, PastAward } from "../../../schemas/registry.ts";
import { DataTable } from "../../platform/components/data-table.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { dayInWords } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { awardTitle } from "../../nominations/past-awards.rules.ts";
import { decisionOf } from "./passport.rules.ts";
import { passportWords } from "./passport.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly unit: Organisation;
  /** What it was before mergers. */
  readonly before: readonly Pick<Organisation, "name">[];
  readonly awards: readonly PastAward[];
  readonly day: LocalDate;
  /** Where this page lies, for whoever has it on paper. */
  readonly address: string;
  readonly code: ScannedCode;
};

/** All that a unit was awarded, for whoever wants to know it: a bank, a buyer, a member. */
export const PassportPage = (props: Props) => {
  const { frame, unit, before, awards, day, address, code } = props;
  const { language } = frame;
  const words = passportWords[language];
  const standing = awards.filter(({ revokedBy }) => revokedBy === undefined).length;
  return (
    <Layout frame={frame} title={unit.name}>
      <PageHead title={unit.name} over={words.over} lead={words.lead(standing, dayInWords(day))} />
      <SummaryList
        rows={[
          { label: words.place, value: unit.place ?? unit.province },
          ...(unit.registrationNumber === undefined
            ? []
            : [{ label: words.registrationNumber, value: unit.registrationNumber }]),
        ]}
      />
      {unit.until !== undefined && unit.until < day && <p>{words.until(dayInWords(unit.until))}</p>}
      {before.length > 0 && <p>{words.before(before.map(({ name }) => name).join(", "))}</p>}
      <DataTable
        caption={words.over}
        captionHidden
        columns={[
          { key: "award", title: words.award },
          { key: "year", title: words.year },
          { key: "decision", title: words.decision },
        ]}
        rows={awards.map((award) => ({
          award: <Granted {...props} award={award} />,
          year: <span class="date">{award.year}</span>,
          decision: <Behind award={award} />,
        }))}
        empty={words.none}
      />
      <div class="code">
        <Code label={words.code} code={code} />
        <p>
          {words.check}
          <br />
          {address}
        </p>
      </div>
    </Layout>
  );
};

type Row = { readonly award: PastAward };

const Granted = ({ frame: { language }, unit, award }: Props & Row) => {
  const words = passportWords[language];
  const { nominee, correctedTo = nominee, revokedBy } = award;
  return (
    <div>
      {awardTitle(award.award, language)}
      {correctedTo !== unit.name && <span class="facts">{words.calledThen(correctedTo)}</span>}
      {revokedBy !== undefined && <span class="facts">{words.revoked(revokedBy)}</span>}
    </div>
  );
};

const Behind = ({ award }: Row) => {
  const { cited, path } = decisionOf(award);
  return path === undefined ? cited : <a href={path}>{cited}</a>;
};

const Code = ({
  label,
  code: { size, bars },
}: {
  readonly label: string;
  readonly code: ScannedCode;
}) => (
  <svg role="img" aria-label={label} viewBox={`0 0 ${size} ${size}`} shape-rendering="crispEdges">
    <path
      d={bars
        .map(({ column, row, length }) => `M${column} ${row}h${length}v1h-${length}z`)
        .join("")}
    />
  </svg>
);
