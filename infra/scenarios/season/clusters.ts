import { readFileSync } from "node:fs";
import { join } from "node:path";
import { legacyHookDecode } from "@exodus/bytes/encoding-lite.js";
import * as z from "zod";

/** A provincial alliance from the base registry. */
type Alliance = { readonly id: string; readonly name: string; readonly province: string };

/** A cluster and its member alliances. The first member leads it. */
type SeasonCluster = {
  readonly id: string;
  readonly name: string;
  readonly members: readonly Alliance[];
};

/** A year's emulation groups: the clusters of provinces and the number of blocks of national units. */
export type EmulationGroups = {
  readonly clusters: readonly SeasonCluster[];
  readonly blocks: number;
};

const ClustersFile = z.object({
  clusters: z.array(z.object({ id: z.string(), name: z.string(), provinces: z.array(z.string()).min(1) })),
  blocks: z.int().positive(),
});

const Registry = z.object({
  organisations: z.array(
    z.object({
      id: z.string(),
      kind: z.string(),
      name: z.string(),
      province: z.string(),
      from: z.string(),
      until: z.string().optional(),
    }),
  ),
});

const readJson = (path: string): unknown => JSON.parse(legacyHookDecode(readFileSync(join(import.meta.dirname, path))));

/** Returns the provincial alliances that exist on a date, in registry order. */
const alliancesOn = (day: string): Alliance[] =>
  Registry.parse(readJson("../../../schemas/data/registry.json")).organisations.filter(
    ({ kind, from, until }) => kind === "provincial-alliance" && from <= day && (until === undefined || day <= until),
  );

/** Loads the clusters of 2021 with the alliances that exist on `day`. Every province is in one cluster. */
export function loadGroupsOf2021(day: string): EmulationGroups {
  const alliances = alliancesOn(day);
  const { clusters, blocks } = ClustersFile.parse(readJson("data/clusters-2021.json"));
  return {
    blocks,
    clusters: clusters.map(({ id, name, provinces }) => ({
      id,
      name,
      members: provinces.map((province) => {
        const found = alliances.find((alliance) => alliance.province === province);
        if (!found) throw new Error(`no alliance of ${province} on ${day}`);
        return found;
      }),
    })),
  };
}

/** An organisation that nominates itself or its people in a simulated season. Cooperatives and units are invented. */
export type Nominator = {
  readonly id: string;
  readonly kind: "cooperative" | "unit" | "provincial-alliance";
  readonly name: string;
  readonly province: string;
  /** The email address of the officer who writes its dossiers. */
  readonly officer: string;
};

const padNumber = (number: number) => String(number).padStart(3, "0");

/** Builds an invented cooperative in a real province. */
export function sampleCooperative(number: number, province: string): Nominator {
  const id = `htx-mau-${padNumber(number)}-${slugify(province)}`;
  const name = `HTX dịch vụ nông nghiệp Mẫu ${padNumber(number)} ${province}`;
  return { id, kind: "cooperative", name, province, officer: `ho-so@${id}.example` };
}

/** Builds an invented unit of the national alliance, based in Hanoi. */
export function sampleUnit(number: number): Nominator {
  const id = `don-vi-mau-${padNumber(number)}`;
  const name = `Đơn vị trực thuộc Mẫu ${padNumber(number)}`;
  return { id, kind: "unit", name, province: "Hà Nội", officer: `ho-so@${id}.example` };
}

/** Represents a provincial alliance as a nominating organisation. */
export const allianceAsNominator = (alliance: Alliance): Nominator => ({
  ...alliance,
  kind: "provincial-alliance",
  officer: allianceUsers(alliance).officer,
});

/** Email addresses of the season's invented national-level users, by role. */
export const nationalUsers = {
  desk: "tccb@lmhtxvn.example",
  administrator: "quantri@lmhtxvn.example",
  chairman: "chutich@lmhtxvn.example",
  council: Array.from({ length: 11 }, (_, index) => `hoidong${String(index + 1).padStart(2, "0")}@lmhtxvn.example`),
} as const;

const emailDomainOf = ({ province }: Pick<Alliance, "province">) => `lmhtx-${slugify(province)}.example`;

/** Returns the email addresses of an alliance's invented officer, reviewer and voter. */
export const allianceUsers = (alliance: Pick<Alliance, "province">) => ({
  officer: `thi-dua@${emailDomainOf(alliance)}`,
  reviewer: `tham-dinh@${emailDomainOf(alliance)}`,
  voter: `lanh-dao@${emailDomainOf(alliance)}`,
});

const surnames = "Nguyễn Trần Lê Phạm Hoàng Phan Vũ Đặng Bùi Đỗ Hồ Ngô Dương Lý Đinh Mai Trịnh Lương Hà".split(" ");
const middleNames = "Thị Văn Hữu Thanh Ngọc Minh Quang Xuân Đức Kim Thúy Hồng Công Bá Gia Diệu Như".split(" ");
const givenNames =
  "An Bình Cúc Dung Giang Hạnh Hòa Khánh Lan Liên Mơ Nga Oanh Phúc Quế Sen Tâm Uyên Vân Xoan Yến Thảo Trúc".split(" ");

/** Every invented name ends in this word ("sample"), as in the demo, so that it is no real person's name. */
const sampleSuffix = "Mẫu";

/** Returns an invented person's name, unique for each number. */
export function inventedName(number: number): string {
  const pick = (names: readonly string[]) => names[number % names.length] ?? "";
  // The list lengths are coprime, so every combination occurs before any repeats.
  const round = Math.floor(number / (surnames.length * middleNames.length * givenNames.length));
  const parts = [pick(surnames), pick(middleNames), pick(givenNames), sampleSuffix];
  return round === 0 ? parts.join(" ") : [...parts, String(round + 1)].join(" ");
}

/** Converts a Vietnamese name to a slug of lower-case ASCII letters, digits and hyphens. */
export const slugify = (name: string): string =>
  name
    .replaceAll(/[Đđ]/gu, "d")
    .normalize("NFD")
    .replaceAll(/\p{M}/gu, "")
    .toLowerCase()
    .replaceAll(/[^a-z0-9]+/gu, "-")
    .replaceAll(/^-|-$/gu, "");
