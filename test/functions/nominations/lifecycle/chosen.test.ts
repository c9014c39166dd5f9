import { expect, it } from "vitest";
import { isChosen, mayEndAlone } from "#functions/nominations/lifecycle/chosen.rules.ts";
import { aNominationInStage } from "#test/support/a-nomination.ts";

const flag = ["province-review", "cluster-vote", "appraisal", "council-vote", "decision"] as const;
const merit = ["province-review", "appraisal", "council-vote", "decision"] as const;
const adHoc = ["province-review", "appraisal", "decision"] as const;
const bloc = ["province-review", "cluster-vote", "dispatch"] as const;

it.each([
  { award: "FLAG_VCA", route: flag, chosenAt: flag.slice(2), desk: flag.slice(0, 3) },
  { award: "FLAG_VCA", route: merit, chosenAt: merit.slice(2), desk: merit.slice(0, 2) },
  { award: "FLAG_VCA", route: adHoc, chosenAt: [], desk: adHoc },
  { award: "MERIT_PROVINCE", route: bloc, chosenAt: ["dispatch"], desk: [] },
])(
  "chooses a dossier on $route at $chosenAt, and lets the desk end it alone at $desk",
  ({ award, route, chosenAt, desk }) => {
    const stagesWhere = (holds: (nomination: ReturnType<typeof aNominationInStage>) => boolean) =>
      route.filter((_, current) => holds(aNominationInStage("2022-10-03T02:00:00.000Z", route, { award, current })));
    expect(stagesWhere(isChosen)).toEqual(chosenAt);
    expect(stagesWhere((nomination) => !mayEndAlone(nomination, "officer"))).toEqual(chosenAt);
    expect(stagesWhere((nomination) => mayEndAlone(nomination, "desk"))).toEqual(desk);
  },
);
