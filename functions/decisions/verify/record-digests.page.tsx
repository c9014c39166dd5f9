import type { Language } from "../../../schemas/primitives.ts";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import type { PublishedFacts } from "./published-facts.rules.ts";
import { verifyMessages } from "./verify.messages.ts";

type Props = { readonly language: Language; readonly digests: PublishedFacts["digests"] };

/** Renders the digests with which an auditor compares a decision with its records. */
export const RecordDigests = ({ language, digests }: Props) => {
  const messages = verifyMessages[language].records;
  const rows = (["tally", "chain"] as const).flatMap((name) =>
    digests?.[name] === undefined
      ? []
      : [{ label: messages[name], value: <code>{digests[name]}</code> }],
  );
  return rows.length === 0 ? null : (
    <details>
      <summary>{messages.title}</summary>
      <SummaryList rows={rows} />
    </details>
  );
};
