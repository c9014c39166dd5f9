import { StateTag } from "#functions/platform/components/state-tag.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { AcceptedFile } from "#schemas/files/dossier.ts";
import { getStageTitles } from "#schemas/rules/provincial.rules.ts";
import { formatLongDate, toLocalDate } from "#schemas/values/dates.ts";
import { returnPartTitle } from "../../review/review.rules.ts";
import { dossierMessages } from "../dossier.messages.ts";
import { resubmissionMessages } from "./resubmission.messages.ts";
import type { DossierChange, LineEdit, Resubmission } from "./resubmission.rules.ts";

type Props = {
  readonly resubmission: Resubmission | undefined;
  readonly award: AwardCode;
  /** The base URL of the files. */
  readonly at: string;
};

/** Shows each request beside its change. It only reports: the reader judges whether they match. */
export function ResubmissionCard({ resubmission, award, at }: Props) {
  const { language } = usePageContext();
  if (!resubmission) return null;
  const messages = resubmissionMessages[language];
  const { reasons, reply, parts, returnedBy, submittedAt } = resubmission;
  const changed = parts.filter(({ changes }) => changes.length > 0).length;
  return (
    <section class="changes" aria-labelledby="changes">
      <header>
        <h2 id="changes">{messages.title(changed)}</h2>
        <p class="facts">
          {formatLongDate(toLocalDate(submittedAt), language)}
          {returnedBy && ` · ${messages.returnedAt(getStageTitles(returnedBy, { award }).title[language])}`}
        </p>
      </header>
      <ul>
        {reasons.length > 0 && <Quotes title={dossierMessages[language].returnReasons} texts={reasons} />}
        {reply && <Quotes title={messages.reply[reply.by]} texts={[reply.text]} />}
        {parts.map(({ slot, requests, changes }) => {
          const title = returnPartTitle(slot ?? "text", language);
          return (
            <li>
              <div>
                <p class="facts">{requests.length > 0 ? messages.asked(title) : title}</p>
                {requests.length + reasons.length === 0 && <p class="muted">{messages.notAsked}</p>}
                {requests.map(renderQuote)}
              </div>
              <div>
                {changes.length === 0 && <StateTag shape="alert" text={messages.unchanged} />}
                {changes.map((change) => (
                  <Change change={change} at={at} />
                ))}
              </div>
            </li>
          );
        })}
      </ul>
      {changed > 0 && <p class="facts">{messages.nothingElse}</p>}
    </section>
  );
}

const renderQuote = (text: string) => (
  <p class="as-typed" lang="vi">
    “{text}”
  </p>
);

const Quotes = ({ title, texts }: { readonly title: string; readonly texts: readonly string[] }) => (
  <li>
    <div>
      <p class="facts">{title}</p>
      {texts.map(renderQuote)}
    </div>
  </li>
);

function Change({ change, at }: Pick<Props, "at"> & { readonly change: DossierChange }) {
  const { language } = usePageContext();
  const messages = resubmissionMessages[language];
  if (change.kind === "text")
    return (
      <>
        <p class="did">{messages.fields[change.field]}</p>
        {change.edits.map((edit) => (
          <Edit edit={edit} />
        ))}
      </>
    );
  if (change.kind === "turns")
    return (
      <>
        <p class="did">{messages.files.turned}</p>
        <FileLinks files={change.turned} at={at} />
      </>
    );

  const { added, removed } = change;
  const withAdded = removed.length > 0 ? "replaced" : "added";
  const withoutAdded = removed.length > 0 ? "removed" : "reordered";
  return (
    <>
      <p class="did">{messages.files[added.length > 0 ? withAdded : withoutAdded]}</p>
      {removed.map(({ name }) => (
        <p>
          <span class="hidden">{messages.was} </span>
          <del>{name}</del>
        </p>
      ))}
      <FileLinks files={added} at={at} />
    </>
  );
}

const FileLinks = ({ files, at }: Pick<Props, "at"> & { readonly files: readonly AcceptedFile[] }) => (
  <>
    {files.map(({ id, name }) => (
      <p class="action">
        <a href={`${at}/${id}`} target="_blank">
          {name}
        </a>
      </p>
    ))}
  </>
);

const contextWords = 8;

function Edit({ edit }: { readonly edit: LineEdit }) {
  const { language } = usePageContext();
  const messages = resubmissionMessages[language];
  const [before, after] = [edit.before.split(" "), edit.after.split(" ")];
  return (
    <p>
      {before.length > contextWords && "… "}
      {before.slice(-contextWords).join(" ")}{" "}
      {edit.removed !== "" && (
        <>
          <span class="hidden">{messages.was} </span>
          <del>{edit.removed}</del>{" "}
        </>
      )}
      {edit.added !== "" && (
        <>
          <span class="hidden">{messages.now} </span>
          <ins>{edit.added}</ins>{" "}
        </>
      )}
      {after.slice(0, contextWords).join(" ")}
      {after.length > contextWords && " …"}
    </p>
  );
}
