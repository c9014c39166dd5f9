import { describe, expect, it } from "vitest";
import { pastAwardsOf } from "../../../functions/nominations/past-awards.ts";
import { awardHistory } from "../../../schemas/rules/award-history.rules.ts";
import { eligibility } from "../../../functions/nominations/start/eligibility.rules.ts";
import {
  pastAwardLines,
  revokedLines,
} from "../../../functions/nominations/start/new-nomination.rules.ts";
import { obstacleSentence } from "../../../functions/nominations/start/start.messages.ts";
import { closingTime } from "../../../functions/votes/open/session-form.rules.ts";
import { registryInMemory } from "../../support/registry-in-memory.ts";

const past = (award: string, nominee: string, year: number) => ({
  organisationId: "htx-po-ko",
  award,
  nominee,
  year,
});
const awards = [
  past("FLAG_VCA", "HTX Pô Kô", 2019),
  past("MERIT_BCH", "HTX Nông nghiệp Pô Kô", 2021),
  past("MEDAL_COOP", "Nguyễn Văn A", 2020),
  past("MERIT_CHAIR", "Nguyễn Văn A", 2018),
  past("Cờ thi đua của UBND tỉnh", "HTX Pô Kô", 2017),
];
const yearsOf = (kind: "collective" | "individual", name: string) =>
  awardHistory({ kind, name }, awards, ["HTX Nông nghiệp Pô Kô"]).map(({ year }) => year);

describe("the award history of a nominee", () => {
  it("of a collective holds what it was granted under each of its names, newest first", () => {
    expect(yearsOf("collective", "HTX Pô Kô")).toEqual([2021, 2019, 2017]);
  });

  it("of a person holds that person's awards only, however the name is composed", () => {
    expect(yearsOf("individual", "Nguyễn Văn A".normalize("NFD"))).toEqual([2020, 2018]);
    expect(yearsOf("individual", "Nguyễn Văn B")).toEqual([]);
  });
});

it("a medal that was granted three mergers ago is found, and not granted again", async () => {
  const unit = (id: string, ...predecessors: string[]) => ({
    id,
    kind: "cooperative" as const,
    name: id,
    province: "Gia Lai",
    from: "2001-01-01",
    predecessors,
  });
  const registry = registryInMemory({
    organisations: [
      unit("a"),
      unit("b", "a"),
      unit("c", "b", "x"),
      unit("d", "c"),
      unit("e", "d", "e"),
      unit("f", "e"),
    ],
    pastAwards: [{ ...past("MEDAL_COOP", "Nguyễn  Văn A", 2003), organisationId: "a" }],
  });
  const found = await pastAwardsOf({ registry })({
    kind: "individual",
    name: "Nguyễn Văn A",
    organisationId: "f",
  });
  const obstacles = eligibility(
    {
      season: { opens: "2022-01-01", closes: "2022-12-31", awards: ["MEDAL_COOP"], year: 2022 },
      campaign: { from: "2021-01-01" },
      award: "MEDAL_COOP",
      pastAwards: found,
      nominee: { kind: "individual" },
    },
    "2022-06-01",
  );
  expect(obstacles).toEqual([{ kind: "granted-before", year: 2003 }]);
});

it("an award that was taken back is found among those that a draft has from before", () => {
  const award = {
    ...past("MERIT_CHAIR", "HTX Pô Kô", 2022),
    citation: "01/QĐ-LMHTXVN, 2022-10-10",
  };
  const earlierAwards = `Giấy khen, 2019\n${pastAwardLines([award])}`;
  expect(revokedLines({ earlierAwards }, [award])).toEqual([]);
  const revoked = { ...award, revokedBy: "02/QĐ-LMHTXVN" };
  const [found, ...others] = revokedLines({ earlierAwards }, [revoked]);
  expect(others).toEqual([]);
  expect(found && obstacleSentence(found, "vi")).toContain(
    "01/QĐ-LMHTXVN, ngày 10/10/2022” đã bị thu hồi theo Quyết định số 02/QĐ-LMHTXVN",
  );
  expect(revokedLines({ earlierAwards: "Giấy khen, 2019" }, [revoked])).toEqual([]);
});

describe("a closing time", () => {
  it.each([
    ["2022-10-16", "17:00", "2022-10-16T10:00:00.000Z"],
    ["2022-10-16", "17h00", "2022-10-16T10:00:00.000Z"],
    ["2022-10-16", "5:30", "2022-10-15T22:30:00.000Z"],
    ["2022-10-16", "25:00", undefined],
    ["2022-02-30", "17:00", undefined],
    ["", "", undefined],
  ])("of %s, %s in Vietnam is %s", (day, time, moment) => {
    expect(closingTime(day, time)).toBe(moment);
  });
});
