import { uploadsOfPart } from "#functions/nominations/dispatch/submission-files.rules.ts";
import { FileList, FileRow } from "#functions/platform/components/documents/file-list.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { FormFields } from "#functions/platform/forms/form.page.tsx";
import type { StateOf } from "#functions/platform/forms/form.rules.ts";
import { pagePathname } from "#functions/platform/pure/page-context.ts";
import type { issueForm } from "./submission-forms.rules.ts";
import { getSubmissionMessages } from "./submission.messages.ts";
import type { SubmissionProps } from "./submission.page.tsx";

type Props = SubmissionProps & { readonly form: StateOf<typeof issueForm> };

/** Asks for a blank paper's number and date, beside the signed copy's first file, which bears them. */
export function SignedNumberFields({ submission, files, form }: Props) {
  const pageContext = usePageContext();
  const { blank } = getSubmissionMessages(pageContext.language, submission.kind);
  const [first] = uploadsOfPart(files, "signed");
  return (
    <>
      <p>{first ? blank.copyNumber : blank.uploadFirst}</p>
      {first && (
        <FileList>
          <FileRow
            name={first.name}
            href={`${pagePathname(pageContext)}?file=${first.id}`}
            bytes={first.size}
            pages={first.pages ?? undefined}
            thumbnail={first.thumbnail}
            newTab
          />
        </FileList>
      )}
      <FormFields form={form} names={["number", "date"]} />
    </>
  );
}
