import type { Viewer } from "../pure/page-context.ts";
import { findDeskSeat, findReportSeat, findViewerSeat } from "../pure/permissions.ts";

/** A link in the main navigation. */
type NavigationItem = {
  readonly labelKey:
    | "home"
    | "mine"
    | "alliance"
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
  viewer === undefined ? [] : [{ labelKey: "home", href: "/" }, ...sectionsFor(viewer)];

const sectionsFor = (viewer: Viewer): readonly NavigationItem[] => {
  const isOfficer = findViewerSeat(viewer, ["officer"]) !== undefined;
  const isReviewer = findViewerSeat(viewer, ["reviewer"]) !== undefined;
  const isDesk = findDeskSeat(viewer) !== undefined;
  const mine: NavigationItem[] = isOfficer
    ? [{ labelKey: "mine", href: "/nominations" }]
    : isReviewer
      ? [{ labelKey: "alliance", href: "/nominations" }]
      : [];
  const toSign: NavigationItem[] =
    findViewerSeat(viewer, ["chairman"]) === undefined ? [] : [{ labelKey: "sign", href: "/sign" }];
  const campaigns = { labelKey: "campaigns", href: "/campaigns" } as const;
  if (isDesk) {
    const registry = { labelKey: "registry", href: "/registry" } as const;
    // An administrator without a desk seat works mostly in the registry.
    const isAdministratorOnly = findViewerSeat(viewer, ["desk"]) === undefined;
    return [
      ...toSign,
      ...mine,
      ...(isAdministratorOnly ? [registry] : []),
      { labelKey: "desk", href: "/desk" },
      campaigns,
      { labelKey: "sessions", href: "/sessions" },
      { labelKey: "decisions", href: "/decisions" },
      { labelKey: "reports", href: "/reports/results" },
      ...(isAdministratorOnly ? [] : [registry]),
    ];
  }
  const isVoter = viewer.seats.some(({ role }) => role !== "officer" && role !== "reviewer");
  return [
    ...toSign,
    ...mine,
    ...(isReviewer
      ? [campaigns, { labelKey: "units", href: "/registry/organisations" } as const]
      : []),
    ...(isVoter ? [{ labelKey: "sessions", href: "/sessions" } as const] : []),
    ...(findReportSeat(viewer) ? [{ labelKey: "reports", href: "/reports/results" } as const] : []),
  ];
};
