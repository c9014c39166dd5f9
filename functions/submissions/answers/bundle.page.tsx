import { FileList, FileRow } from "#functions/platform/components/documents/file-list.tsx";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { BundlePart } from "#schemas/submissions/bundle-part.ts";
import type { ProvinceSubmission } from "#schemas/submissions/province-submission.ts";
import { UnsignedMinutes, type UnsignedMinutesProps } from "../unsigned-minutes.page.tsx";
import { answerMessages } from "./answers.messages.ts";

export type BundleProps = UnsignedMinutesProps & {
  readonly submission: ProvinceSubmission;
  readonly parts: readonly BundlePart[];
};

/** Renders a sent proposal's packed parts, with the buttons that pack the next one, or all again. */
export function Bundle(props: BundleProps) {
  const pageContext = usePageContext();
  const messages = answerMessages[pageContext.language];
  const { submission, parts, unsignedBallots } = props;
  const path = pagePathname(pageContext);
  const last = parts.at(-1);
  const repacking = last?.repacking ?? 0;
  const isWhole = parts.length === 1 && !last?.next;
  const signedSince = listBlocsSignedSince(props);

  const renderForm = (label: string, name: "part" | "repacking", value: number) => (
    <form method="post" action={path.replace(routes.submission(submission.id), routes.submissionBundle(submission.id))}>
      <CsrfField />
      <input type="hidden" name={name} value={value} />
      <div class="acts">
        <Button kind="secondary">{label}</Button>
      </div>
    </form>
  );

  return (
    <section aria-labelledby="bundle">
      <h2 id="bundle">{messages.bundle}</h2>
      <p>{messages.bundleLead}</p>
      <UnsignedMinutes unsignedBallots={unsignedBallots} />
      {signedSince.length > 0 && <Notice kind="warning" title={messages.signedSince(signedSince.join(", "))} />}
      {last && (
        <FileList>
          {parts.map(({ number, size }) => (
            <FileRow
              name={isWhole ? messages.whole : messages.part(number)}
              href={`${path}?file=bundle-${number}`}
              bytes={size}
            />
          ))}
        </FileList>
      )}
      {last?.next && <p>{messages.incomplete}</p>}
      {last?.next && renderForm(messages.packNext(last.number + 1), "part", last.number + 1)}
      {last ? renderForm(messages.packAgain, "repacking", repacking + 1) : renderForm(messages.pack, "part", 1)}
    </section>
  );
}

/** Lists the blocs whose signed minutes came after a part was packed. */
function listBlocsSignedSince({ submission: { ballots = [] }, parts, unsignedBallots = [] }: BundleProps): string[] {
  const packedUnsigned = new Set(parts.flatMap(({ unsignedSessionIds = [] }) => unsignedSessionIds));
  const stillUnsigned = new Set(unsignedBallots.map(({ sessionId }) => sessionId));
  return ballots
    .filter(({ sessionId }) => packedUnsigned.has(sessionId) && !stillUnsigned.has(sessionId))
    .map(({ bloc }) => bloc);
}
