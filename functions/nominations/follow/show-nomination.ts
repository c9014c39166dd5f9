import * as providers from "../../adapters/providers.ts";
import { type DepsFrom, inject } from "../../platform/inject.ts";
import { page, type SignedInVisit } from "../../platform/page.ts";
import { deskSeat, ownerSeat, seatOf, writerSeat } from "../../platform/pure/permissions.ts";
import { show, type Reply } from "../../platform/reply.ts";
import { remindedToday } from "../reminded-today.ts";
import { readStanding } from "./read-standing.ts";
import { ShowNominationPage } from "./show-nomination.page.tsx";
import type { Said } from "./standing.rules.ts";

const dependencies = [
  providers.clock,
  providers.decisions,
  providers.digester,
  providers.mailRecords,
  providers.nominations,
  providers.registry,
];

/** Where one nomination is, with whom, since when, and what comes next. */
export const showNomination =
  (world: DepsFrom<typeof dependencies>) =>
  async ({ viewer, params, frame, query }: SignedInVisit): Promise<Reply> => {
    const standing = await readStanding(world)(viewer, params["id"], frame.language);
    const { nomination } = standing;
    const desk = deskSeat(viewer) !== undefined;
    const isOfficer = ownerSeat(viewer, nomination) !== undefined;
    const writer = !isOfficer && writerSeat(viewer, nomination) !== undefined;
    return show(
      ShowNominationPage({
        ...standing,
        frame,
        is: {
          owner: isOfficer || writer,
          writer,
          desk,
          reviewer: seatOf(viewer, ["reviewer"], nomination.allianceId) !== undefined,
        },
        said: saidOf(query.get("said")),
        remindedBefore: desk ? await remindedToday(world)(query) : undefined,
      }),
    );
  };

const known: readonly Said[] = [
  "submitted",
  "withdrawn",
  "saved",
  "sealed",
  "reminded",
  "changed",
  "frozen",
  "unfrozen",
  "asked",
  "nobody",
  "headAsked",
  "confirmed",
];
const saidOf = (text: string | null): Said | undefined => known.find((said) => said === text);

export const handler = page({
  name: "show-nomination",
  for: "signed-in",
  ahead: ({ params: { id = "" } }) => providers.nominations.get().find(id),
  run: inject(dependencies, showNomination),
});
