import { openSession } from "#infra/scenarios/demo/steps/vote.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { SeasonHost } from "../support/season-host.ts";
import { giaLai, nominate, officerOf, submitAs } from "./province-steps.ts";

/** Gives Gia Lai two blocs with `name` in their names: one is voting, and one has met. */
export async function seedBlocs(host: SeasonHost, name: string) {
  const { allianceId, reviewer, seasonId: season } = giaLai;
  const from = "2020-01-01";
  const leaders = ["htx-nam-yang", "htx-van-tai-dien-hong"];
  const units = [1, 2, 3, 4, 5, 6].map((number) => `mau-${number}`);
  const [voting, meeting] = [`${allianceId}-khoi-1`, `${allianceId}-khoi-2`] as const;
  await host.invoke("LoadRegistry", {
    organisations: units.map((id) => ({
      id,
      kind: "cooperative",
      name: `HTX ${id}`,
      province: "Gia Lai",
      from,
    })),
    people: units.map((id) => ({ id, name: `Cán bộ ${id}`, email: `${id}@mau.example` })),
    roles: units.map((id) => ({ role: "officer", organisationId: id, personId: id, from })),
    clusters: [voting, meeting].map((id, index) => ({
      id,
      allianceId,
      name: `Khối ${index + 1}`,
      year: 2022,
      members: [leaders[index], ...units.slice(3 * index, 3 * index + 3)],
      leader: leaders[index],
    })),
  });
  await submitAs(host, reviewer, routes.bloc(2022, voting), { name: `Khối ${name}` });
  const award = "FLAG_PROVINCE";
  const candidate = await nominate(host, { name: "Nam Yang", award }, "appraised");
  const sessionId = await openSession(host.url, {
    opener: giaLai.officer,
    season,
    body: "cluster",
    title: `Bình xét ${name}`,
    candidates: ["Nam Yang"],
    date: "2022-10-16",
    time: "17:00",
    note: "",
  });
  const officer = officerOf("htx-van-tai-dien-hong");
  const ranked = await nominate(host, { name: "Diên Hồng", award, officer }, "appraised");
  const recorded = await submitAs(host, officer, `${routes.newMeeting()}?season=${season}&cluster=${meeting}`, {
    date: "03/10/2022",
    present: "4",
    consent: "yes",
    [`rank-${ranked}`]: "1",
  });
  const meetingId = new URL(recorded.url).pathname.split("/").at(-1)!;
  return { blocIds: [voting, meeting], candidate, sessionId, meetingId };
}
