import type { Viewer } from "../pure/page-context.ts";
import { deskSeat, reportSeat, seatOf } from "../pure/permissions.ts";

/** A place in the header. */
type Destination = {
  readonly word:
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

/** Where the seats of a viewer lead, the first being where they begin. */
export const destinationsOf = (viewer: Viewer | undefined): readonly Destination[] => {
  if (viewer === undefined) return [];
  const officer = seatOf(viewer, ["officer"]) !== undefined;
  const reviewer = seatOf(viewer, ["reviewer"]) !== undefined;
  const desk = deskSeat(viewer) !== undefined;
  const mine: Destination[] = officer
    ? [{ word: "mine", href: "/nominations" }]
    : reviewer
      ? [{ word: "alliance", href: "/nominations" }]
      : [];
  const toSign: Destination[] =
    seatOf(viewer, ["chairman"]) === undefined ? [] : [{ word: "sign", href: "/sign" }];
  const campaigns = { word: "campaigns", href: "/campaigns" } as const;
  if (desk) {
    const registry = { word: "registry", href: "/registry" } as const;
    // Whoever only keeps the registry begins there.
    const keeps = seatOf(viewer, ["desk"]) === undefined;
    return [
      ...toSign,
      ...mine,
      ...(keeps ? [registry] : []),
      { word: "desk", href: "/desk" },
      campaigns,
      { word: "sessions", href: "/sessions" },
      { word: "decisions", href: "/decisions" },
      { word: "reports", href: "/reports/results" },
      ...(keeps ? [] : [registry]),
    ];
  }
  const votes = viewer.seats.some(({ role }) => role !== "officer" && role !== "reviewer");
  return [
    ...toSign,
    ...mine,
    ...(reviewer ? [campaigns, { word: "units", href: "/registry/organisations" } as const] : []),
    ...(votes ? [{ word: "sessions", href: "/sessions" } as const] : []),
    ...(reportSeat(viewer) ? [{ word: "reports", href: "/reports/results" } as const] : []),
  ];
};
