import type { Child } from "hono/jsx";
import { Fold } from "#functions/platform/components/fold.tsx";
import { usePageContext } from "#functions/platform/components/use-page-context.ts";
import { abridgeNames } from "#functions/platform/messages/long-list.messages.ts";
import { toLocalDate } from "#schemas/values/dates.ts";
import type { Session } from "#schemas/votes/session.ts";
import { PublishedVoteLists } from "../../results/entry-lists.page.tsx";
import { finalResults } from "../../results/results.rules.ts";
import { sessionRule } from "../applicable-rule.rules.ts";
import { describeBasis, describeFailing, describeRanking } from "../describe-rule.rules.ts";
import { sessionMessages } from "../sessions.messages.ts";
import { voteMessages } from "../votes.messages.ts";

type Props = { readonly session: Session; readonly facts: Child };

/** What stands behind an announced result: its rules, the session's facts, the published votes and the hashes. */
export function ResultDetails({ session, facts }: Props) {
  const { language } = usePageContext();
  const messages = sessionMessages[language].show;
  const unanimous = finalResults(session)
    .filter((result) => result.unanimous)
    .map(({ name }) => name);
  const anyQuorum = session.results.some(({ quorate }) => quorate);

  return (
    <div class="card folds">
      {anyQuorum && <CountingMethod session={session} />}
      {unanimous.length > 0 && (
        <Fold title={messages.unanimousTitle}>
          <p>{messages.unanimous(abridgeNames(unanimous, language))}</p>
        </Fold>
      )}
      {facts}
      {anyQuorum && <PublishedVoteLists session={session} />}
      <Fold title={messages.digest}>
        {session.results.map(({ round, digest }) => (
          <p class="hint">
            {session.results.length > 1 && `${messages.round} ${round}: `}
            <code>{digest}</code>
          </p>
        ))}
      </Fold>
    </div>
  );
}

function CountingMethod({ session }: Pick<Props, "session">) {
  const { language } = usePageContext();
  const day = toLocalDate(session.opensAt);
  const results = finalResults(session);
  const awards = [...new Set(results.map(({ award }) => award))];
  const bases = new Set(awards.map((award) => describeBasis(sessionRule(session, award, day), session, language)));
  const ranked = results.find(({ rank }) => rank !== undefined);

  return (
    <Fold title={sessionMessages[language].show.method}>
      {Array.from(bases, (basis) => (
        <p>{basis}</p>
      ))}
      <p>{describeFailing(session, language)}</p>
      {ranked && <p>{describeRanking(sessionRule(session, ranked.award, day), session, language)}</p>}
      {session.placesByKind && <p>{voteMessages[language].placesByKind(session.placesByKind)}</p>}
    </Fold>
  );
}
