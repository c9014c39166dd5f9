import type { Decision } from "../../../schemas/decision.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import { Button } from "../../platform/components/button.tsx";
import { HiddenNonce } from "../../platform/components/field.tsx";
import type { Unreached } from "../../platform/mails/unreached.rules.ts";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import { SummaryList } from "../../platform/components/summary-list.tsx";
import { dateAndTime, dayOf, longDate } from "../../../schemas/values/dates.ts";
import type { Frame } from "../../platform/pure/page-context.ts";
import { counted } from "../../nominations/letter/grant.rules.ts";
import { nameOfDecision } from "../decision-names.rules.ts";
import { toSignWords } from "./to-sign.messages.ts";

/** What became of the wish for another mail. */
export const toSignSaid = ["sent", "nobody", "gone"] as const;

/** A decision that waits, and what became of the mail with the link where this reader has not got it. */
type ToSign = { readonly decision: Decision; readonly missed: Unreached["mail"] | undefined };

type Props = {
  readonly frame: Frame;
  readonly email: string;
  readonly waiting: readonly ToSign[];
  readonly now: Instant;
  readonly said: (typeof toSignSaid)[number] | undefined;
};

/** What waits for a signature: since when, until when, and where the link to sign is. */
export const ToSignPage = ({ frame, email, waiting, now, said }: Props) => {
  const { language } = frame;
  const words = toSignWords[language];
  const title = waiting.length === 0 ? words.none : words.title(waiting.length);
  return (
    <Layout frame={frame} title={title}>
      {said && (
        <Notice kind={said === "sent" ? "done" : "warning"} title={words.said[said].title}>
          <p>{words.said[said].next}</p>
        </Notice>
      )}
      <PageHead title={title} lead={waiting.length === 0 ? words.noneLead : words.lead(email)} />
      {waiting.map(({ decision, missed }) => (
        <section aria-labelledby={decision.id}>
          <h2 id={decision.id}>{nameOfDecision(decision, language)}</h2>
          <SummaryList
            rows={[
              { label: words.concerned, value: counted(decision.awardees, language) },
              { label: words.since, value: dateAndTime(decision.openedAt, language) },
              ...(decision.due === undefined
                ? []
                : [
                    {
                      label: words.due,
                      value: `${longDate(dayOf(decision.due), language)}${decision.due < now ? ` (${words.late})` : ""}`,
                    },
                  ]),
              ...(missed ? [{ label: words.mail, value: words.missed[missed] }] : []),
            ]}
          />
          <form method="post" action="/sign">
            <HiddenNonce frame={frame} />
            <input type="hidden" name="decision" value={decision.id} />
            <div class="acts">
              <Button>
                {words.ask}
                <span class="hidden">{`: ${nameOfDecision(decision, language)}`}</span>
              </Button>
            </div>
          </form>
        </section>
      ))}
    </Layout>
  );
};
