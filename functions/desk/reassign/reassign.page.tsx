import type { Nomination } from "../../../schemas/nomination.ts";
import { ConfirmStep } from "../../platform/components/confirm-step.tsx";
import { ErrorSummary } from "../../platform/components/field.tsx";
import { Layout, PageHead } from "../../platform/components/layout.tsx";
import { type Frame, pathOf } from "../../platform/pure/page-context.ts";
import { formIdOf } from "../../nominations/follow/desk-acts.rules.ts";
import { GiveTo } from "../give-to.page.tsx";
import { giveToWords } from "../give-to.messages.ts";
import type { SeatChoice } from "./reassign.rules.ts";
import { reassignWords } from "./reassign.messages.ts";

type Props = {
  readonly frame: Frame;
  readonly nomination: Nomination;
  readonly holder: string;
  readonly choices: readonly SeatChoice[];
  readonly typed?: { readonly to: string; readonly reason: string };
  readonly wrong?: readonly ("to" | "reason")[];
};

/** Gives a review to another seat, with a reason. */
export const ReassignPage = ({ frame, nomination, holder, choices, typed, wrong = [] }: Props) => {
  const { language } = frame;
  const words = reassignWords[language];
  const errors = wrong.map((field) => ({ field, message: giveToWords[language].errors[field] }));
  return (
    <Layout frame={frame} title={words.title}>
      <ErrorSummary language={language} errors={errors} />
      <PageHead title={words.title} lead={words.lead(nomination.nominee.name, holder)} />
      <ConfirmStep
        frame={frame}
        action={pathOf(frame)}
        act={words.act}
        values={{ form: formIdOf(nomination) }}
        back={{ href: "/desk", label: words.back }}
      >
        <GiveTo language={language} choices={choices} typed={typed} errors={errors} />
        <p>{words.then}</p>
      </ConfirmStep>
    </Layout>
  );
};
