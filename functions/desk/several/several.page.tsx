import { awardOf } from "../../../schemas/catalogue/awards.ts";
import type { SessionHead } from "../../../schemas/session.ts";
import { RadioGroup } from "../../platform/components/choices.tsx";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { DataTable } from "../../platform/components/data-table.tsx";
import { ErrorSummary } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { Notice } from "../../platform/components/notice.tsx";
import type { Frame } from "../../platform/pure/page-context.ts";
import { GiveTo } from "../give-to.page.tsx";
import { giveToWords } from "../give-to.messages.ts";
import type { SeatChoice } from "../reassign/reassign.rules.ts";
import { chosenAs, type Chosen, fitsAct, type SeveralAct, severalActs } from "./several.rules.ts";
import { severalWords } from "./several.messages.ts";

type Wrong = "act" | "reason" | "to";

type Props = {
  readonly frame: Frame;
  readonly chosen: readonly Chosen[];
  readonly sessions: readonly SessionHead[];
  /** Seats that all the reviews among them may go to, once that is asked for. */
  readonly choices: readonly SeatChoice[] | undefined;
  readonly typed: {
    readonly act: SeveralAct | undefined;
    readonly to: string;
    readonly reason: string;
  };
  readonly wrong?: readonly Wrong[];
};

/** What everybody will get when several nominations are helped at once, and the choice of how. */
export const SeveralPage = (props: Props) => {
  const { frame, chosen, sessions, typed, wrong = [] } = props;
  const { language } = frame;
  const words = severalWords[language];
  const messages = { ...words.errors, ...giveToWords[language].errors };
  const errors = wrong.map((field) => ({ field, message: messages[field] }));
  const options = severalActs.flatMap((act) => {
    const count = chosen.filter((one) => fitsAct(act, one, sessions)).length;
    return count === 0
      ? []
      : [
          {
            value: act,
            label: words.acts[act](count),
            hint: words.hints[act],
            ...(act === "reassign" &&
              props.choices && {
                more:
                  props.choices.length === 0 ? (
                    <p>{words.noSeat}</p>
                  ) : (
                    <GiveTo
                      language={language}
                      typed={typed}
                      errors={errors}
                      choices={props.choices}
                    />
                  ),
              }),
          },
        ];
  });
  const back = { href: "/desk", label: words.back };
  return (
    <Layout frame={frame} title={words.title(chosen.length)} width="board">
      <ErrorSummary language={language} errors={errors} />
      <PageHead title={words.title(chosen.length)} lead={words.lead} />
      <Holders {...props} />
      {options.length === 0 ? (
        <Notice kind="info" title={words.idle}>
          <a href={back.href}>{back.label}</a>
        </Notice>
      ) : (
        <ConfirmStep
          frame={frame}
          action="/desk/several"
          act={words.go}
          values={{ n: chosen.map(chosenAs) }}
          back={back}
        >
          <RadioGroup
            language={language}
            name="act"
            label={words.act}
            errors={errors}
            value={typed.act ?? options[0]?.value}
            options={options}
          />
        </ConfirmStep>
      )}
    </Layout>
  );
};

/** Who has them, and what a reminder would bring each. */
const Holders = ({ frame, chosen, sessions }: Props) => {
  const words = severalWords[frame.language];
  const places = Map.groupBy(chosen, ({ holder }) =>
    [holder.organisation, ...holder.people].join("\n"),
  );
  return (
    <DataTable
      caption={words.caption}
      columns={[
        { key: "holder", title: words.columns.holder },
        { key: "nominees", title: words.columns.nominees },
        { key: "gets", title: words.columns.gets },
      ]}
      rows={[...places.values()].map((rows) => {
        const people = rows[0]?.holder.people.join(", ") ?? "";
        const reminded = rows.filter((row) => fitsAct("remind", row, sessions));
        return {
          holder: rows[0]?.holder.organisation ?? "",
          nominees: (
            <ul>
              {rows.map(({ nomination: { id, nominee, award } }) => (
                <li>
                  <a href={`/nominations/${id}`}>{nominee.name}</a>
                  <span class="facts">{awardOf(award).name[frame.language]}</span>
                </li>
              ))}
            </ul>
          ),
          gets: words.gets(reminded.length, people),
        };
      })}
    />
  );
};
