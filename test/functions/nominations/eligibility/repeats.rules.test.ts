import { expect, it } from "vitest";
import { type Asking, type Holder, listRepeats } from "#functions/nominations/repeats/repeats.rules.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { Nominee } from "#schemas/nominations/nomination.ts";
import { Organisation } from "#schemas/registry/registry.ts";
import { aProvincialSeason } from "#test/support/a-provincial-season.ts";

const aUnit = (id: string, more: Partial<Organisation> = {}) =>
  Organisation.parse({ id, kind: "cooperative", name: `HTX ${id}`, province: "Kon Tum", from: "2010-01-01", ...more });

/** Cũ and Xưa have merged into Sen, which was called Súng. */
const units = new Map(
  [
    aUnit("sen", { predecessors: ["cu", "xua"], calledBefore: ["HTX Súng"] }),
    ...["cu", "xua", "lua", "mo"].map((id) => aUnit(id)),
  ].map((unit) => [unit.id, unit]),
);

const season = aProvincialSeason();
const thematic = aProvincialSeason({ id: "chuyen-de", kind: "thematic" });
const secondAnnual = aProvincialSeason({ id: "dot-2" });
const lastYear = aProvincialSeason({ id: "nam-truoc", year: 2021 });

const [medal, merit, flag] = ["MEDAL_COOP_PAPER", "MERIT_PROVINCE", "FLAG_PROVINCE"] as const;

const an = (organisationId = "sen", more: Partial<Nominee> = {}): Nominee => ({
  kind: "individual",
  name: "Lê Văn An",
  organisationId,
  ...more,
});
const collective = (organisationId: string, name = `HTX ${organisationId}`): Nominee => ({
  kind: "collective",
  name,
  organisationId,
});
const marked = an("sen", { namesake: "Thủ kho" });

const line = (award: AwardCode, nominee = an()): Asking => ({ award, nominee });
const dossier = (award: AwardCode, nominee = an()): Asking => ({ id: "n-1", award, nominee });

const recorded = (award: AwardCode, nominee = an()): Holder => ({
  award,
  nominee,
  source: { kind: "register", year: 2015 },
});
const sent = (award: AwardCode, nominee = an(), more: Partial<Holder> = {}): Holder => ({
  award,
  nominee,
  season,
  source: { kind: "paper", paper: { number: "7/TTr-LM", date: "2022-10-10" }, answer: undefined },
  ...more,
});
const applied = (award: AwardCode, nominee = an(), id = "n-2"): Holder => ({
  id,
  award,
  nominee,
  season,
  source: { kind: "dossier", id, year: 2022 },
});

const compare = (asking: readonly Asking[], holders: readonly Holder[]) =>
  listRepeats(asking, holders, { season, units }).map((repeats) =>
    repeats.map(
      ({ isCertain, holder, source }) => `${isCertain ? "certain" : "by name"} ${holder.organisationId} ${source.kind}`,
    ),
  );

it.each<[string, Asking, Holder, "by name" | "certain" | "no"]>([
  ["the same person", line(merit), sent(merit), "certain"],
  ["her name in capitals", line(merit), sent(merit, an("sen", { name: "LÊ VĂN AN" })), "certain"],
  ["the same mark", line(merit, marked), sent(merit, marked), "certain"],
  ["another mark in her unit", line(merit, marked), sent(merit), "by name"],
  ["another name", line(medal), sent(medal, an("sen", { name: "Lê Văn Anh" })), "no"],
  ["a predecessor's person", line(merit), sent(merit, an("cu")), "certain"],
  ["a successor's person", line(merit, an("cu")), sent(merit), "certain"],
  ["a person of a unit that merged beside hers", line(merit, an("cu")), sent(merit, an("xua")), "no"],
  ["another unit's certificate", line(merit), sent(merit, an("lua")), "no"],
  ["another unit's medal", line(medal), sent(medal, an("lua")), "by name"],
  ["her unit's medal under another accent", line(medal), sent(medal, an("sen", { name: "Lê Văn Ân" })), "by name"],
  ["her unit's certificate under another accent", line(merit), sent(merit, an("sen", { name: "Lê Văn Ân" })), "no"],
  ["another unit's medal under another accent", line(medal), sent(medal, an("lua", { name: "Lê Văn Ân" })), "no"],
  ["the same unit", line(flag, collective("sen")), sent(flag, collective("sen")), "certain"],
  ["its former name", line(flag, collective("sen")), sent(flag, collective("sen", "HTX Súng")), "certain"],
  ["its predecessor", line(flag, collective("sen")), sent(flag, collective("cu")), "certain"],
  ["its predecessor's name", line(flag, collective("sen")), sent(flag, collective("sen", "HTX cu")), "certain"],
  ["its team", line(merit, collective("sen")), sent(merit, collective("sen", "Tổ đóng gói")), "no"],
  ["another unit of its name", line(flag, collective("sen")), sent(flag, collective("lua", "HTX sen")), "no"],
  ["another award", line(merit), sent(medal), "no"],
  ["a rival certificate", line("MERIT_BCH_PAPER"), sent("MERIT_CHAIR_PAPER"), "certain"],
  ["the medal that was asked for here", line(medal), applied("MEDAL_COOP"), "certain"],
  ["another season's certificate", line(merit), sent(merit, an(), { season: secondAnnual }), "no"],
  ["last year's medal", line(medal), sent(medal, an(), { season: lastYear }), "certain"],
  [
    "the year's other flag",
    line(flag, collective("sen")),
    sent(flag, collective("sen"), { season: secondAnnual }),
    "certain",
  ],
  ["last year's flag", line(flag, collective("sen")), sent(flag, collective("sen"), { season: lastYear }), "no"],
  ["a thematic flag", line(flag, collective("sen")), sent(flag, collective("sen"), { season: thematic }), "no"],
  ["a line's award in the register", line(medal), recorded(medal), "certain"],
  ["a line's dossier", line(merit), applied(merit), "certain"],
  ["a dossier's line on a list", dossier(merit), sent(merit), "certain"],
  ["a dossier's runner-up, sent in this season", dossier(merit), sent(merit, an(), { id: "n-2" }), "certain"],
  ["a dossier's line on last year's list", dossier(medal), sent(medal, an(), { season: lastYear }), "certain"],
  ["a dossier's own line", dossier(merit), sent(merit, an(), { id: "n-1" }), "no"],
  ["a dossier's award, which its claim judges", dossier(medal), recorded(medal), "no"],
  ["a dossier's rival, which its claim judges", dossier(medal), applied(medal), "no"],
  ["a dossier's rival of last year", dossier(medal), sent(medal, an(), { id: "n-2", season: lastYear }), "no"],
  ["a dossier's namesake in another unit", dossier(medal), applied(medal, an("lua")), "by name"],
])("judges %s", (_, asking, holder, verdict) => {
  const found = verdict === "no" ? [] : [`${verdict} ${holder.nominee.organisationId} ${holder.source.kind}`];
  expect(compare([asking], [holder])).toEqual([found]);
});

it("lists every holder of a name, each by her first record", () => {
  const holders = [
    sent(medal, an("lua")),
    recorded(medal, an("lua")),
    recorded(medal, an("mo")),
    applied(medal, marked),
  ];
  expect(compare([line(medal)], holders)).toEqual([
    ["by name lua paper", "by name mo register", "by name sen dossier"],
  ]);
});

it("drops the doubts beside a certain repeat", () => {
  expect(compare([line(medal)], [sent(medal, an("lua")), recorded(medal)])).toEqual([["certain sen register"]]);
});

it("compares a line with those above it, and names one of them", () => {
  const lines = [an("sen"), an("lua"), an("mo"), an("mo")].map((nominee) => line(medal, nominee));
  expect(compare(lines, [])).toEqual([[], ["by name sen line"], ["by name sen line"], ["certain mo line"]]);
});

it("names a holder's unit, and says whether it is the nominee's", () => {
  const [repeats] = listRepeats([line(medal, marked)], [sent(medal, an("cu")), sent(medal, an("lua"))], {
    season,
    units,
  });
  expect(repeats).toMatchObject([
    { unitName: "HTX cu", isInUnit: true },
    { unitName: "HTX lua", isInUnit: false },
  ]);
});
