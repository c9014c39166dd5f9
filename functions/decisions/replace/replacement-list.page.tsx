import { Fold } from "#functions/platform/components/fold.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import type { PublishedReplacement } from "#schemas/documents/copy-replacement.ts";
import { formatShortDate, toLocalDate } from "#schemas/values/dates.ts";
import { replacementMessages } from "./replacement.messages.ts";

type Props = {
  readonly replacements: readonly PublishedReplacement[];
  /** The page at which staff open a replaced file. The public sees only its hash. */
  readonly staffPath?: string;
};

export function ReplacementList({ replacements, staffPath }: Props) {
  const messages = replacementMessages[usePageContext().language];
  return replacements.length === 0 ? null : (
    <section aria-labelledby="replacements">
      <h2 id="replacements">{messages.listTitle}</h2>
      <ol>
        {replacements.map(({ at, reason, replaces }) => (
          <li>
            <p>{`${messages.replacedOn(formatShortDate(toLocalDate(at)))} ${reason}`}</p>
            {staffPath && (
              <a class="action" href={`${staffPath}?file=${replaces}`}>
                {messages.openReplaced}
              </a>
            )}
            <Fold title={messages.replacedDigest}>
              <code>{replaces}</code>
            </Fold>
          </li>
        ))}
      </ol>
    </section>
  );
}
