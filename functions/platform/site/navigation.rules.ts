import type { RoleName } from "#schemas/registry/registry.ts";
import { routes } from "#schemas/routes/routes.ts";
import type { PageContext, Viewer } from "../pure/page-context.ts";
import { findViewerSeat } from "../pure/permissions.ts";

/** Each section's address, then the other addresses that belong to it. */
const sections = {
  home: [routes.home()],
  sign: [routes.toSign()],
  sessions: [routes.sessions()],
  seasons: [
    routes.deskSeason(),
    routes.registrySection("seasons"),
    routes.sessions(),
    routes.decisions(),
    routes.campaigns(),
  ],
  desk: [routes.desk()],
  province: [routes.provinceSeasons(), routes.blocs(), routes.campaigns(), routes.submissions()],
  mine: [routes.nominations()],
  alliance: [routes.nominations()],
  awards: [routes.awards()],
  reports: [routes.resultsReport(), routes.fairnessReport()],
  units: [routes.registryOrganisations()],
  registry: [routes.registry()],
} as const;

type Section = keyof typeof sections;
type SectionsByRole = readonly (readonly [roles: readonly RoleName[], sections: readonly Section[]])[];

const provincialSections: SectionsByRole = [
  [["officer"], ["mine"]],
  [["reviewer"], ["province", "alliance", "awards", "units"]],
];

/** Somebody with several seats gets their sections in the order of these rows. */
const nationalSections: SectionsByRole = [
  [["chairman"], ["sign"]],
  [["council-chair"], ["sessions"]],
  [
    ["desk", "administrator"],
    ["seasons", "desk", "awards", "reports", "registry"],
  ],
  [
    ["chairman", "council-chair"],
    ["seasons", "awards", "reports"],
  ],
  ...provincialSections,
  [["cluster-voter", "council-member"], ["sessions"]],
];

const ownServerSections: SectionsByRole = [
  ...provincialSections,
  [["administrator"], ["awards", "units", "registry", "desk"]],
];

type NavigationItem = { readonly labelKey: Section; readonly href: string };

/** Returns the navigation links: the home page, then the sections for the viewer's seats, each address once. */
export function navigationItemsFor(viewer: Viewer | undefined, servesOneProvince = false): readonly NavigationItem[] {
  if (viewer === undefined) return [];
  // Somebody who was given a national seat still needs its pages.
  const isProvincial =
    servesOneProvince && viewer.seats.every(({ role }) => ownServerSections.some(([roles]) => roles.includes(role)));
  const own = (isProvincial ? ownServerSections : nationalSections).flatMap(([roles, names]) =>
    findViewerSeat(viewer, roles) ? names : [],
  );
  return (["home", ...own] as const)
    .map((labelKey) => ({ labelKey, href: sections[labelKey][0] }))
    .filter(({ href }, index, items) => items.findIndex((item) => item.href === href) === index);
}

/** Finds the item that a page belongs to: the first of those with the longest matching address. */
export function findCurrentItem(items: readonly NavigationItem[], pathname: string): NavigationItem | undefined {
  const matches = items.flatMap((item) =>
    sections[item.labelKey]
      .filter((path) => `${pathname}/`.startsWith(`${path}/`))
      .map(({ length }) => ({ item, length })),
  );
  return matches.toSorted((a, b) => b.length - a.length)[0]?.item;
}

export const helpRoles = ["officer", "reviewer", "voter", "signer", "administrator", "province"] as const;
export type HelpRole = (typeof helpRoles)[number];

/** The first that fits decides, for a person with several seats. */
const helpBySeat: readonly (readonly [HelpRole, readonly RoleName[]])[] = [
  ["administrator", ["administrator", "desk"]],
  ["signer", ["chairman"]],
  ["reviewer", ["reviewer"]],
  ["voter", ["cluster-voter", "council-member", "council-chair"]],
];

/** A page behind an emailed link has no viewer, so its address tells the role. */
const helpByLinkRoute: readonly (readonly [HelpRole, (link: string) => string])[] = [
  ["reviewer", routes.reviewList],
  ["reviewer", routes.scoresLink],
  ["voter", routes.ballot],
  ["voter", routes.chairLink],
  ["signer", routes.signLink],
];

export function helpRoleFor({
  path,
  viewer,
  ownAlliance,
}: Pick<PageContext, "ownAlliance" | "path" | "viewer">): HelpRole {
  const [role = "officer"] =
    helpByLinkRoute.find(([, route]) => path.startsWith(route("-").slice(0, -1))) ??
    helpBySeat.find(([, roles]) => viewer && findViewerSeat(viewer, roles)) ??
    [];
  const runsProvince = ownAlliance && viewer && (role === "administrator" || role === "reviewer");
  return runsProvince ? "province" : role;
}
