import type { BlocMeeting } from "#schemas/votes/bloc-meeting.ts";
import { anId } from "./a-session.ts";

export type Standing = Partial<BlocMeeting["entries"][number]>;

/** Builds the record of a meeting on flag nominees, with one standing per nominee. */
export const aMeeting = (standings: readonly Standing[], state: BlocMeeting["state"] = "waiting"): BlocMeeting => ({
  id: anId("m", 1),
  seasonId: "nam-2022",
  clusterId: "khoi-1",
  state,
  date: "2022-10-10",
  present: 4,
  members: 4,
  entries: standings.map((standing, index) => ({
    nominationId: anId("n", index + 1),
    visit: 1,
    name: `HTX số ${index + 1}`,
    award: "FLAG_VCA",
    ...standing,
  })),
  authorIds: [],
  version: 0,
});
