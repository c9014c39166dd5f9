import { Notice } from "#functions/platform/components/notice.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { Instant } from "#schemas/primitives.ts";
import { formatDateTime } from "#schemas/values/dates.ts";
import { decisionDetailMessages } from "./decision.messages.ts";

/** Tells the desk how long she has before the signer is asked. */
export function ProofreadingNotice({ endsAt }: { readonly endsAt: Instant | undefined }) {
  const { language } = usePageContext();
  const { title, next } = decisionDetailMessages[language].proofreading;
  return endsAt === undefined ? null : (
    <Notice kind="info" title={title(formatDateTime(endsAt, language))}>
      <p>{next}</p>
    </Notice>
  );
}
