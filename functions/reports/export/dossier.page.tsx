import { slots } from "#schemas/catalogue/documents/slots.ts";
import { proseFields } from "#schemas/nominations/dossier-texts.ts";
import type { ScoreLine } from "#schemas/nominations/scores.ts";
import { formatDateTime, formatShortDate } from "#schemas/values/dates.ts";
import { buildScoreTable } from "../bundle/score-workbook.rules.ts";
import type { ExportedDossier } from "./dossier.rules.ts";
import { exportMessages } from "./export.messages.ts";
import { renderExportPage } from "./export.page.tsx";

const messages = exportMessages.vi;

export const renderDossierPage = (dossier: ExportedDossier, seasonPath: string): string =>
  renderExportPage(
    `${dossier.reference} ${dossier.name}`,
    <>
      <a href={`../../../${seasonPath}`}>{dossier.season.name}</a>
      <p>{[dossier.award.name, formatUnit(dossier), dossier.province].filter(Boolean).join("\n")}</p>
      <p>
        <strong>{dossier.state}</strong>
        {dossier.papers.length === 0 && dossier.decision && `: ${dossier.decision}`}
      </p>
      {dossier.amendments && <p>{dossier.amendments.join("\n")}</p>}
      <Files files={dossier.papers} />
      {dossier.versions.toReversed().map((version) => (
        <>
          <h2>{messages.version(version.number, formatDateTime(version.submittedAt, "vi"))}</h2>
          <p>{[version.name, version.position, version.merit].filter(Boolean).join("\n")}</p>
          <Files files={version.files} />
          {proseFields
            .filter((field) => (version[field] ?? "") !== "")
            .map((field) => (
              <>
                <h3>{messages[field]}</h3>
                <p>{version[field]}</p>
              </>
            ))}
          {version.scores && <h3>{slots["score-sheet"].vi}</h3>}
          {version.scores && <Scores lines={version.scores} />}
        </>
      ))}
      {dossier.answerFiles.length > 0 && <h2>{messages.answerFiles}</h2>}
      <Files files={dossier.answerFiles} />
      <h2>{messages.history}</h2>
      {dossier.history.map(({ day, title, by, lines }) => (
        <p>
          <strong>{`${formatShortDate(day)}: ${title}`}</strong>
          {["", by, ...lines].join("\n")}
        </p>
      ))}
    </>,
  );

const formatUnit = ({ unit: { name = "", currentName = name } }: ExportedDossier): string =>
  name === currentName ? name : `${name} (${messages.currentName(currentName)})`;

const Files = ({ files }: { readonly files: ExportedDossier["papers"] }) => (
  <ul>
    {files.map(({ title, file }) => (
      <li>
        <a href={file}>{title}</a>
      </li>
    ))}
  </ul>
);

function Scores({ lines }: { readonly lines: readonly ScoreLine[] }) {
  const { columns, rows } = buildScoreTable(lines);
  return (
    <table>
      <tr>
        {columns.map((column) => (
          <th>{column}</th>
        ))}
      </tr>
      {rows.map((row) => (
        <tr>
          {row.map((cell) => (
            <td>{cell}</td>
          ))}
        </tr>
      ))}
    </table>
  );
}
