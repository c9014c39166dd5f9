import { awardOf } from "../../../schemas/catalogue/awards.ts";
import { ButtonLink } from "../../platform/components/button.tsx";
import { HiddenNonce } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { TaskList, type Task } from "../../platform/components/task-list.tsx";
import { dayOf, shortDate } from "../../../schemas/values/dates.ts";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import type { Instant } from "../../../schemas/primitives.ts";
import { Recorded } from "../dossier-parts.page.tsx";
import {
  dueOf,
  openAmong,
  placeOfRow,
  rowsOf,
  type Urgency,
  urgencyOf,
  type Waiting,
  type WaitingRow,
} from "./waiting.rules.ts";
import { waitingWords } from "./waiting.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly reviews: readonly Waiting[];
  /** Whether there are others behind them. */
  readonly more: boolean;
  readonly now: Instant;
  /** Whose list it is, and for which bodies. */
  readonly reader: string;
  /** Units that nominate, by id. */
  readonly owners: ReadonlyMap<string, string>;
  /** Where the answer is shown that was recorded just now. */
  readonly done: string | undefined;
  /** Whether the reader runs the desk, too. */
  readonly desk: boolean;
  /** Whether the link names one of these reviews, so that a program may POST its answer to this address. */
  readonly acceptsAnswer?: boolean;
};

/** All that waits for a reviewer, the first due first. */
export const WaitingPage = (props: Props) => {
  const { frame, reviews, more, reader, done, desk } = props;
  const { language } = frame;
  const words = waitingWords[language];
  const open = openAmong(reviews);
  const [first] = rowsOf(open);
  const rows = rowsOf([...open, ...reviews.filter((one) => !open.includes(one))]);
  const title = first ? words.title(open.length, more) : more ? words.soon : words.none;
  return (
    <Layout frame={frame} title={title}>
      <Recorded language={language} done={done} />
      <PageHead
        title={title}
        over={reader}
        lead={first ? words.lead : more ? words.soonNext : words.noneLead}
      />
      {first && (
        <p>
          <ButtonLink href={`${pathOf(frame)}/${placeOfRow(first)}`}>{words.begin}</ButtonLink>
        </p>
      )}
      {rows.length > 0 && (
        <TaskList language={language} items={rows.map((row) => taskOf(row, props))} />
      )}
      {first && more && <p class="hint">{words.more}</p>}
      {desk && (
        <p>
          <a href="/desk">{words.desk}</a>
        </p>
      )}
      {props.acceptsAnswer === true && (
        // Clients of the first release take their CSRF token from a form at this address.
        <form method="post" action={pathOf(frame)} hidden>
          <HiddenNonce frame={frame} />
        </form>
      )}
    </Layout>
  );
};

const shapes: Readonly<Record<Urgency, Task["state"]>> = {
  late: "fix",
  due: "missing",
  frozen: "waiting",
  open: "missing",
};

const taskOf = (row: WaitingRow, { frame, owners, now }: Props): Task => {
  const { language } = frame;
  const words = waitingWords[language];
  const { nomination } = row.first;
  const { nominee, award, ownerId, province } = nomination;
  const urgency = urgencyOf(row.first, now);
  const owner = owners.get(ownerId);
  return {
    title: row.people > 1 ? words.listOf(nominee.name, row.people - 1) : nominee.name,
    href: `${pathOf(frame)}/${placeOfRow(row)}`,
    hint: [
      awardOf(award).name[language],
      owner === undefined || owner === nominee.name ? province : owner,
      words.due(shortDate(dayOf(dueOf(row.first)))),
    ].join(" · "),
    state: shapes[urgency],
    stateLabel: words.states[urgency],
  };
};
