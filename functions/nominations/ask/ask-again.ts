import type { Mail } from "../../../schemas/mail.ts";
import type { Nomination } from "../../../schemas/nomination.ts";
import type { StageRecord } from "../../../schemas/stage.ts";
import type { World } from "../../ports/deps.ts";
import { type Asking, askingUnit } from "./ask-unit.ts";
import { askingOffice } from "./ask-office.ts";
import { unansweredIn } from "./offices.rules.ts";

/**
 * Asks those again who were asked something since a stage began and have not answered, once for each
 * `occasion`. An office is found by its link alone: its address is written nowhere else.
 */
export const askingAgain =
  (world: Omit<Asking, "mailer"> & Pick<World, "links">) =>
  async (nomination: Nomination, stage: StageRecord, occasion: string): Promise<Mail[]> => {
    const { id } = nomination;
    const events = await world.nominations.events(id);
    const { offices, questions } = unansweredIn(events, stage, world.clock.now());
    const links = offices.length === 0 ? [] : await world.links.open(id, "office");
    // The link of the last question leads to all of them.
    const [last] = questions.slice(-1);
    const mails = await Promise.all([
      last ? askingUnit(world)(nomination, { ...last, again: occasion }) : [],
      ...offices.flatMap((asked) =>
        links
          .filter(({ occasion }) => occasion === asked.number)
          .map((link) => askingOffice(world)(nomination, link, { ...asked, again: occasion })),
      ),
    ]);
    return mails.flat();
  };
