import type { UploadStatus } from "#functions/nominations/documents/files.rules.ts";
import { PendingUploads } from "#functions/nominations/documents/pending/pending-uploads.page.tsx";
import { ButtonLink } from "#functions/platform/components/forms/button.tsx";
import type { PresignedUploadForm } from "#functions/platform/components/forms/upload-form.tsx";
import { Layout, PageHead } from "#functions/platform/components/layout.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { DossierFile } from "#schemas/files/dossier.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { SessionSummary } from "#schemas/votes/session.ts";
import { MinutesFiles } from "./minutes-files.page.tsx";
import { signedMinutesMessages } from "./signed-minutes.messages.ts";

type Props = {
  readonly session: Pick<SessionSummary, "bodyName" | "id" | "title">;
  readonly files: readonly DossierFile[];
  readonly uploadStatus: UploadStatus | undefined;
  readonly uploadForm: PresignedUploadForm;
};

export function SignedMinutesPage({ session, files, uploadStatus, uploadForm }: Props) {
  const messages = signedMinutesMessages[usePageContext().language];
  const path = routes.sessionMinutes(session.id);
  return (
    <Layout title={messages.title} script="upload" refresh={uploadStatus?.refresh}>
      <PendingUploads status={uploadStatus} hasRows />
      <PageHead title={messages.title} caption={`${session.bodyName} · ${session.title}`} lead={messages.lead} />
      <p>
        <ButtonLink href={routes.sessionMinutesPdf(session.id)} kind="secondary">
          {messages.download}
        </ButtonLink>
      </p>
      <MinutesFiles path={path} files={files} uploadForm={uploadForm} uploadStatus={uploadStatus} />
      <p class="action">
        <a href={routes.session(session.id)}>{messages.back}</a>
      </p>
    </Layout>
  );
}
