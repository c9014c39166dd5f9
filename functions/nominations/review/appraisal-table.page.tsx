import { FieldMessage, TextArea } from "#functions/platform/components/forms/field.tsx";
import type { FormState } from "#functions/platform/forms/form.rules.ts";
import type { ScoreLine } from "#schemas/nominations/scores.ts";
import { listPointsNeedingReason } from "../scores/points-form.rules.ts";
import { PointsInput } from "../scores/score-sheet.page.tsx";
import { listCriterionFacts, scoreMessages } from "../scores/scores.messages.ts";
import { formatPoints, minDifferenceNeedingReason, parsePoints, sumScoreColumn } from "../scores/scores.rules.ts";

type Props = { readonly form: FormState; readonly lines: readonly ScoreLine[] };

/** The appraiser's points beside the earlier ones. points.js adds the total and reveals reasons. */
export function AppraisalTable({ form, lines }: Props) {
  const { columns, criterionShort, total } = scoreMessages[form.language];
  return (
    <table class="points">
      <thead>
        <tr>
          <th scope="col">{criterionShort}</th>
          {Object.values(columns).map((title) => (
            <th scope="col" class="number">
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {lines.map((line) => (
          <CriterionRows form={form} line={line} />
        ))}
      </tbody>
      <tfoot>
        <tr>
          <th scope="row">{total}</th>
          <td class="number">{formatPoints(sumScoreColumn(lines, "self"), form.language)}</td>
          <td class="number">{formatPoints(sumScoreColumn(lines, "checked"), form.language)}</td>
          <td class="number">
            <output></output>
          </td>
        </tr>
      </tfoot>
    </table>
  );
}

function CriterionRows({ form, line }: { readonly form: FormState; readonly line: ScoreLine }) {
  const { language, input, errors } = form;
  const messages = scoreMessages[language];
  const { criterion, self, checked } = line;
  const { id, name, most } = criterion;
  const points = { name: `points-${id}`, label: name, errors };

  const reasonName = `reason-${id}`;
  const reason = input.get(reasonName) ?? "";
  const pointsNeedingReason = listPointsNeedingReason(line, "appraised");
  const given = parsePoints(input.get(points.name) ?? "", criterion);
  const showsReason = reason !== "" || pointsNeedingReason.some((value) => value === given);

  const facts = [messages.most(most), ...listCriterionFacts(criterion, self.reached, language)];

  return (
    <>
      <tr>
        <th scope="row">
          <label for={points.name}>{name}</label>
          <div class="facts as-typed">{facts.join("\n")}</div>
          <FieldMessage {...points} />
        </th>
        <td class="number">{formatPoints(self.points, language)}</td>
        <td class="number">{formatPoints(checked?.points, language)}</td>
        <td class="number">
          <PointsInput form={form} criterion={criterion} pointsNeedingReason={pointsNeedingReason} />
        </td>
      </tr>
      <tr class="why" hidden={!showsReason}>
        <td colspan={4}>
          <TextArea
            name={reasonName}
            label={messages.reason}
            hint={messages.reasonHint(minDifferenceNeedingReason(criterion))}
            value={reason}
            errors={errors}
            rows={1}
          />
        </td>
      </tr>
    </>
  );
}
