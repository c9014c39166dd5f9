import { scoreSelf } from "#functions/nominations/scores/score-self.handler.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Criterion } from "#schemas/nominations/scale.ts";
import { fillServedForm } from "#test/support/served-form.ts";

const aCriterion = (id: string, name: string, maxPoints: number): Criterion => ({
  id,
  name,
  most: maxPoints,
  unit: "Hợp tác xã",
  source: "Đăng ký kinh doanh",
});

/** The 2022 scoring criteria of the test cluster. */
export const sampleCriteria = [
  aCriterion("thanh-lap-moi", "Thành lập mới", 60),
  aCriterion("cung-co", "Củng cố hợp tác xã yếu", 40),
];

/** Stores the 2022 scoring scale of the test cluster. */
export const seedScale = ({ registry }: Pick<Deps, "registry">): Promise<void> =>
  registry.saveScale(
    { clusterId: "tay-nguyen", year: 2022, criteria: sampleCriteria },
    { actor: { kind: "system" }, facts: {} },
  );

type ScoreSelf = Parameters<typeof scoreSelf>;

/** Adds the hidden field that names the scale which the page now shows. */
export async function withShownScale(deps: ScoreSelf[0], request: ScoreSelf[1]): Promise<ScoreSelf[1]> {
  const served = fillServedForm(await scoreSelf(deps, { ...request, method: "GET" }));
  return { ...request, form: new URLSearchParams([...request.form, ["scale", served.get("scale") ?? ""]]) };
}
