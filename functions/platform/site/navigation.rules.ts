import { routes } from "../../../schemas/routes/routes.ts";
import type { Viewer } from "../pure/page-context.ts";
import { findDeskSeat, findReportSeat, findViewerSeat } from "../pure/permissions.ts";

type NavigationItem = {
  readonly labelKey:
    | "home"
    | "mine"
    | "alliance"
    | "province"
    | "campaigns"
    | "desk"
    | "sessions"
    | "decisions"
    | "sign"
    | "reports"
    | "registry"
    | "units";
  readonly href: string;
};

/** Returns the navigation links: the home page, then the sections for the viewer's seats. */
export const navigationItemsFor = (viewer: Viewer | undefined): readonly NavigationItem[] =>
  viewer === undefined ? [] : [{ labelKey: "home", href: routes.home() }, ...sectionsFor(viewer)];

const sectionsFor = (viewer: Viewer): readonly NavigationItem[] => {
  const isOfficer = findViewerSeat(viewer, ["officer"]) !== undefined;
  const isReviewer = findViewerSeat(viewer, ["reviewer"]) !== undefined;
  const isDesk = findDeskSeat(viewer) !== undefined;
  const mine: NavigationItem[] = isOfficer
    ? [{ labelKey: "mine", href: routes.nominations() }]
    : isReviewer
      ? [{ labelKey: "alliance", href: routes.nominations() }]
      : [];
  const toSign: NavigationItem[] =
    findViewerSeat(viewer, ["chairman"]) === undefined
      ? []
      : [{ labelKey: "sign", href: routes.toSign() }];
  const campaigns = { labelKey: "campaigns", href: routes.campaigns() } as const;
  if (isDesk) {
    const registry = { labelKey: "registry", href: routes.registry() } as const;
    // An administrator without a desk seat works mostly in the registry.
    const isAdministratorOnly = findViewerSeat(viewer, ["desk"]) === undefined;
    return [
      ...toSign,
      ...mine,
      ...(isAdministratorOnly ? [registry] : []),
      { labelKey: "desk", href: routes.desk() },
      campaigns,
      { labelKey: "sessions", href: routes.sessions() },
      { labelKey: "decisions", href: routes.decisions() },
      { labelKey: "reports", href: routes.resultsReport() },
      ...(isAdministratorOnly ? [] : [registry]),
    ];
  }
  const isVoter = viewer.seats.some(({ role }) => role !== "officer" && role !== "reviewer");
  return [
    ...toSign,
    ...mine,
    ...(isReviewer
      ? [
          { labelKey: "province", href: routes.provinceSeasons() } as const,
          campaigns,
          { labelKey: "units", href: routes.registryOrganisations() } as const,
        ]
      : []),
    ...(isVoter ? [{ labelKey: "sessions", href: routes.sessions() } as const] : []),
    ...(findReportSeat(viewer)
      ? [{ labelKey: "reports", href: routes.resultsReport() } as const]
      : []),
  ];
};
