import type { loadSubmitObstacles } from "#functions/nominations/eligibility/submit-obstacles.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { AskedPeople } from "#functions/who-may-act/asked/load-asked.ts";
import type { Work } from "#functions/who-may-act/asked/task.rules.ts";
import type { DossierDeps } from "#functions/work/records/load-dossiers.ts";

export type ReminderDeps = Parameters<typeof loadSubmitObstacles>[0] &
  DossierDeps &
  Pick<
    Deps,
    | "clock"
    | "earlierAwards"
    | "hasher"
    | "links"
    | "mailer"
    | "mailRecords"
    | "mode"
    | "peopleLists"
    | "publicUrl"
    | "stalls"
    | "submissions"
    | "taskSources"
  >;

/** A reminder that has fallen due. `number` is in the emails' ids, so that each is sent once. */
export type ReminderRound = AskedPeople & {
  readonly work: Work;
  readonly number: number;
  readonly isPassedOn: boolean;
};
