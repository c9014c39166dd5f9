import { SpreadsheetField } from "#functions/platform/components/documents/spreadsheet.tsx";
import { Button } from "#functions/platform/components/forms/button.tsx";
import { CheckboxGroup } from "#functions/platform/components/forms/choices.tsx";
import { CsrfField } from "#functions/platform/components/forms/field.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { spreadsheetMessages } from "#functions/platform/messages/spreadsheet.messages.ts";
import type { ImportLine, RegistryImport } from "#schemas/registry/registry-sheet.ts";
import { routes } from "#schemas/routes/routes.ts";
import { asCooperativeField } from "../other-kinds.rules.ts";
import { importLineMessages } from "./import-lines.messages.ts";

type Props = Pick<RegistryImport, "choices"> & { readonly lines: readonly ImportLine[] };

/** Offers to check the file again with some of the rows that were left out, because they may change its blocs. */
export function OtherKindsForm({ choices = [], lines }: Props) {
  const { language } = usePageContext();
  const names = new Set(lines.flatMap(({ kind, subject }) => (kind === "not-cooperative" ? subject : [])));
  if (names.size === 0) return null;

  return (
    <form method="post" enctype="multipart/form-data" action={routes.registryUpload()}>
      <CsrfField />
      {choices.map(([name, value]) => (
        <input type="hidden" name={name} value={value} />
      ))}
      <CheckboxGroup
        name={asCooperativeField}
        label={importLineMessages[language].asCooperative}
        options={[...names].map((name) => ({ value: name, label: name }))}
        values={[]}
      />
      <SpreadsheetField errors={[]} required />
      <div class="acts">
        <Button kind="secondary">{spreadsheetMessages[language].send}</Button>
      </div>
    </form>
  );
}
