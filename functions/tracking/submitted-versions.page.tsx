import { filesOfVersion } from "#functions/nominations/documents/file-order.rules.ts";
import { nominationMessages } from "#functions/nominations/dossier/nomination.messages.ts";
import { FileList, FileRow } from "#functions/platform/components/documents/file-list.tsx";
import { Fold } from "#functions/platform/components/fold.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { slots } from "#schemas/catalogue/documents/slots.ts";
import type { DossierVersion } from "#schemas/files/dossier.ts";
import { routes } from "#schemas/routes/routes.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import type { NominationView } from "./status.rules.ts";

/** Renders each submitted version with its files; nothing while there is only one. */
export function SubmittedVersions(view: NominationView) {
  const { language } = usePageContext();
  const { versions } = view;
  const messages = nominationMessages[language];
  if (versions.length < 2) return null;

  return (
    <Fold title={`${messages.versions}: ${versions.length}`}>
      {versions.map((version) => (
        <details>
          <summary>{messages.versionTitle(version.number, formatDateTime(version.submittedAt, language))}</summary>
          <VersionFiles {...view} version={version} />
        </details>
      ))}
    </Fold>
  );
}

function VersionFiles({ nomination, files, version }: NominationView & { readonly version: DossierVersion }) {
  const { language } = usePageContext();
  return (
    <FileList>
      {filesOfVersion(version, files).map((file) => (
        <FileRow
          name={file.name}
          slot={slots[file.slot][language]}
          href={routes.nominationFile(nomination.id, file.id)}
          bytes={file.size}
          version={version.number}
        />
      ))}
    </FileList>
  );
}
