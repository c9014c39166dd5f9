import { signedInBrowser } from "#infra/scenarios/demo/browser.ts";
import { commendByList, postForm, sendProposal, submitSampleDossier } from "#infra/scenarios/demo/steps/province.ts";
import { reviewByMail } from "#infra/scenarios/demo/steps/reviews.ts";
import type { AwardCode } from "#schemas/catalogue/awards.ts";
import type { SeasonHost } from "#test/journeys/support/season-host.ts";

const alliance = "lien-minh-htx-ca-mau";
const from = "2020-01-01";
const units = ["Đất Mũi", "Năm Căn", "Sông Đốc", "U Minh"].map((place, index) => ({
  id: `ca-mau-${index + 1}`,
  name: `HTX thủy sản ${place}`,
  officer: `ca-mau-${index + 1}@htx.example`,
}));

export const browserProvince = {
  alliance,
  season: `${alliance}-nam-2022`,
  bloc: `${alliance}-khoi-1`,
  reviewer: "tham-dinh@lmhtx-ca-mau.example",
  leader: units[0]!.officer,
  proposedOfficer: units[3]!.officer,
};

/** The addresses of the province's records, and the nominations that wait for its bloc. */
export type ProvinceRecords = Readonly<Record<"decision" | "proposal" | "proposed", string>> & {
  readonly ranking: readonly string[];
};

export async function seedBrowserProvince(host: SeasonHost): Promise<ProvinceRecords> {
  const { url } = host;
  const { season } = browserProvince;
  await loadProvince(host);
  const reviewer = await signedInBrowser(url, browserProvince.reviewer);
  await postForm(reviewer, "/province/seasons", "awards", { name: "Năm 2022" });
  const appraise = async (index: number, award: AwardCode) => {
    const { name, officer } = units[index]!;
    const id = await submitSampleDossier(url, season, award, { name, officer });
    await reviewByMail(url, browserProvince.reviewer, name, {
      answer: "approve",
      ...(award === "FLAG_PROVINCE" && { score: "90" }),
    });
    return id;
  };
  const ranking = [await appraise(1, "FLAG_PROVINCE"), await appraise(2, "FLAG_PROVINCE")];
  const proposed = await appraise(3, "MERIT_PM");
  const signer = "Lâm Văn Ký";
  const decision = await commendByList(reviewer, season, {
    lines: units[0]!.name,
    number: "2",
    signer,
  });
  return {
    decision: decision.url,
    ranking,
    proposal: await sendProposal(reviewer, { alliance, season, signer, dossiers: 1 }),
    proposed: `/nominations/${proposed}`,
  };
}

export const loadProvince = (host: SeasonHost) =>
  host.invoke("LoadRegistry", {
    organisations: units.map(({ id, name }) => ({
      id,
      kind: "cooperative",
      name,
      province: "Cà Mau",
      from,
    })),
    people: [
      { id: "duyet-ca-mau", name: "Lâm Thị Duyệt", email: browserProvince.reviewer },
      ...units.map(({ id, officer }) => ({ id, name: "Trần Thị Mẫu", email: officer })),
    ],
    roles: [
      { role: "reviewer", organisationId: alliance, personId: "duyet-ca-mau", from },
      ...units.map(({ id }) => ({ role: "officer", organisationId: id, personId: id, from })),
    ],
    clusters: [
      {
        id: browserProvince.bloc,
        allianceId: alliance,
        name: "Khối thủy sản",
        year: 2022,
        members: units.map(({ id }) => id),
        leader: units[0]!.id,
      },
    ],
  });
